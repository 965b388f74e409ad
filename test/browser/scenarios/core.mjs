// The scenarios for which `make check` has time: the SDK in a page, the guards of the console, and its main views.

import './harness.mjs';
import './console.mjs';
import './credentials.mjs';
import './markdown.mjs';
import './inert.mjs';
import './demo.mjs';
import './chat.mjs';
import './two.mjs';
