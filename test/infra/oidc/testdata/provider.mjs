// Runs an OpenID Connect provider on a free loopback port, and prints its issuer.
// Any name can sign in. The provider ends when its standard input closes.
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import Provider from "oidc-provider";

const [resource, redirect] = process.argv.slice(2);
const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const issuer = `http://127.0.0.1:${server.address().port}`;

/** @param {string} alg */
function signingKey(alg) {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return { ...privateKey.export({ format: "jwk" }), alg, use: "sig" };
}

/** @type {Record<string, object>} */
const extraClaims = { mallory: { kind: "operator", workspaces: "*" } };

const provider = new Provider(issuer, {
  clients: [
    { client_id: "web", token_endpoint_auth_method: "none", redirect_uris: [redirect] },
    // A native client may use any loopback port. The gateway's is not known yet.
    {
      client_id: "console", application_type: "native", token_endpoint_auth_method: "none", redirect_uris: ["http://127.0.0.1/"],
      grant_types: ["authorization_code", "refresh_token"],
    },
  ],
  pkce: { required: () => true },
  cookies: { keys: [randomBytes(32).toString("hex")] },
  jwks: { keys: [signingKey("RS256"), signingKey("PS256")] },
  features: {
    resourceIndicators: {
      getResourceServerInfo: () => ({ audience: resource, scope: "agents", accessTokenFormat: "jwt", jwt: { sign: { alg: "PS256" } } }),
    },
  },
  extraTokenClaims: (_, token) => ({ groups: ["demo", "All Staff"], ...extraClaims[token.accountId] }),
});
// The provider's pages would load a font from another host.
provider.use(async (ctx, next) => {
  await next();
  if (typeof ctx.body === "string") ctx.body = ctx.body.replace(/@import url\(.*?\);/g, "");
});
server.on("request", provider.callback());
console.log(`ready ${issuer}`);
process.stdin.resume().on("end", () => process.exit());
