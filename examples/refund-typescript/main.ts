import { run } from "@aether-gateway/sdk";
import { refund } from "./refund.js";

// gateway run puts the address, the identity and the token into the environment.
await run(refund);
