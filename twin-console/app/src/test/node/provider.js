// An OpenID Connect provider whose tokens have Keycloak's claims. It prints its URL, then responds with 503 until it
// has read the redirect URL from standard input. It exits when standard input closes.
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const people = {
  aygul: {
    name: 'Aygul Tursun',
    preferred_username: 'a.tursun',
    realm_access: { roles: ['offline_access', 'clerk'] },
    groups: ['/amr'],
  },
  erkin: { name: 'Erkin Sabir', resource_access: { chancery: { roles: ['audit'] } } },
  // has the name of a local account, and roles that are unmapped or belong to another client
  admin: {
    preferred_username: 'admin',
    realm_access: { roles: ['ADMINISTRATOR'] },
    resource_access: { account: { roles: ['audit'] } },
  },
};

let serve = (request, response) => response.writeHead(503).end();
const server = createServer((request, response) => serve(request, response)).listen(0, '127.0.0.1');
await once(server, 'listening');
const issuer = `http://127.0.0.1:${server.address().port}`;
const input = createInterface({ input: process.stdin }).on('close', () => process.exit());
console.log(`at ${issuer}`);
const [back] = await once(input, 'line');

const provider = new Provider(issuer, {
  clients: [
    {
      client_id: 'chancery',
      client_secret: 'only for this test',
      redirect_uris: [back],
      post_logout_redirect_uris: [new URL('/login', back).href],
    },
  ],
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  acrValues: ['password', 'two-factors'],
  pkce: { required: () => true },
  claims: { openid: ['sub'], profile: ['name', 'preferred_username', 'realm_access', 'resource_access', 'groups'] },
  conformIdTokenClaims: false, // puts the claims into the ID token, as Keycloak does
  features: { devInteractions: { enabled: false }, rpInitiatedLogout: { logoutSource } },
  findAccount: (context, sub) => ({ accountId: sub, claims: () => ({ sub, ...people[sub] }) }),
});

// The default page would load external fonts.
function logoutSource(context, form) {
  const button = '<button form="op.logoutForm" name="logout" value="yes">Leave</button>';
  context.body = `<!doctype html><link rel="icon" href="data:,">${form}${button}`;
}

async function ask(request, response) {
  if (request.method === 'GET') {
    response.writeHead(200, { 'Content-Type': 'text/html' });
    return response.end('<link rel="icon" href="data:,"><form method="post"><input name="who"></form>');
  }
  const accountId = new URLSearchParams(await text(request)).get('who');
  const grant = new provider.Grant({ accountId, clientId: 'chancery' });
  grant.addOIDCScope('openid profile');
  return provider.interactionFinished(request, response, {
    login: { accountId, acr: (await provider.interactionDetails(request, response)).params.acr_values },
    consent: { grantId: await grant.save() },
  });
}

const protocol = provider.callback();
serve = (request, response) => (request.url.startsWith('/interaction/') ? ask : protocol)(request, response);
console.log('serving');
