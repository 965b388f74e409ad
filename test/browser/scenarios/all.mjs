// All scenarios, in one process and one browser.

import './harness.mjs';
import './console.mjs';
import './operate.mjs';
import './administer.mjs';
import './trees.mjs';
import './calls.mjs';
import './people.mjs';
import './inbox.mjs';
import './drafts.mjs';
import './credentials.mjs';
import './customers.mjs';
import './template.mjs';
import './staff.mjs';
import './markdown.mjs';
import './inert.mjs';
import './keyboard.mjs';
import './everybody.mjs';
import './demo.mjs';
import './chat.mjs';
import './two.mjs';
