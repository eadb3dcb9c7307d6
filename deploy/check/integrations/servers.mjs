// Minimal TLS counterparts for the variables in `settings`. Each verifies its password.
import {generateKeyPairSync, sign} from 'node:crypto';
import {readFileSync} from 'node:fs';
import https from 'node:https';
import {createInterface} from 'node:readline';
import {text} from 'node:stream/consumers';
import tls from 'node:tls';

export const SITE = 'https://host.docker.internal:20443';
/** The bodies of HTTP requests by path, and the lines of email under `smtp`. */
export const received = {};
const record = (key, body) => (received[key] = (received[key] ?? '') + body);
const {publicKey, privateKey} = generateKeyPairSync('rsa', {modulusLength: 2048});

function smtp(socket) {
  let authenticated = false;
  let inData = false;
  let inAuth = false;
  const reply = line => socket.write(`${line}\r\n`);
  reply('220 check');
  createInterface({input: socket, crlfDelay: Infinity}).on('error', () => {}).on('line', line => {
    if (inData) {
      inData = line !== '.';
      return inData ? record('smtp', line) : reply('250 queued');
    }
    if (inAuth || line.startsWith('AUTH')) {
      inAuth = line === 'AUTH PLAIN';
      if (inAuth) return reply('334 ');
      authenticated = atob(line.split(' ').at(-1)).endsWith('\0chat\0a$b #c "d" e\\f');
      return reply(authenticated ? '235 accepted' : '535 wrong password');
    }
    if (line.startsWith('EHLO')) return reply('250-check\r\n250 AUTH PLAIN');
    if (line === 'QUIT') return socket.end('221 bye\r\n');
    if (!authenticated) return reply('530 authentication required');
    inData = line === 'DATA';
    reply(inData ? '354 continue' : '250 accepted');
  });
}

/** Returns the same user for every search. Each request must be one TLS record. */
function ldap(socket) {
  const [STRING, ENUM, SEQUENCE, SET, BIND, BOUND, SEARCH, ENTRY, DONE] = [4, 10, 0x30, 0x31, 0x60, 0x61, 0x63, 0x64, 0x65];
  const ber = (tag, ...parts) => {
    const body = Buffer.concat(parts.map(part => Buffer.from(part)));
    return Buffer.from([tag, 0x82, body.length >> 8, body.length & 255, ...body]);
  };
  const result = (tag, code) => ber(tag, ber(ENUM, [code]), ber(STRING), ber(STRING));
  const attributes = ['uid', 'cn', 'entryUUID'].map(name => ber(SEQUENCE, ber(STRING, name), ber(SET, ber(STRING, 'hana'))));
  socket.on('error', () => {}).on('data', request => {
    const id = request[1] < 128 ? 2 : 2 + (request[1] & 127);
    const operation = id + 2 + request[id + 1];
    const reply = response => socket.write(ber(SEQUENCE, request.subarray(id, operation), response));
    if (request[operation] === BIND) reply(result(BOUND, request.toString().endsWith('directory-password') ? 0 : 49));
    if (request[operation] === SEARCH) {
      reply(ber(ENTRY, ber(STRING, 'uid=hana,dc=example,dc=com'), ber(SEQUENCE, ...attributes)));
      reply(result(DONE, 0));
    }
  });
}

/** The OpenID Connect token endpoint. The authorization code is the nonce. */
function issueToken(request, body) {
  const client = decodeURIComponent(atob(request.headers.authorization.split(' ')[1]).replaceAll('+', ' '));
  if (client !== `kodama:it's $5 "or" #6\\7`) return {error: 'invalid_client'};
  const iat = Math.floor(Date.now() / 1000);
  const claims = {iss: SITE, sub: 'sora', aud: 'kodama', iat, exp: iat + 600, nonce: new URLSearchParams(body).get('code')};
  const signed = [{alg: 'RS256'}, claims].map(part => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  const signature = sign('sha256', Buffer.from(signed), privateKey).toString('base64url');
  return {token_type: 'Bearer', access_token: 'unused', id_token: `${signed}.${signature}`};
}

const routes = {
  '/.well-known/openid-configuration': () => ({
    issuer: SITE,
    authorization_endpoint: `${SITE}/authorize`,
    token_endpoint: `${SITE}/token`,
    jwks_uri: `${SITE}/keys`,
    subject_types_supported: ['public'],
  }),
  '/keys': () => ({keys: [publicKey.export({format: 'jwk'})]}),
  '/token': issueToken,
  '/bot': () => ({text: 'pong'}),
};

async function web(request, response) {
  const body = await text(request);
  record(request.url, body);
  if (request.url === '/page') response.setHeader('Content-Type', 'text/html').end('<title>Hanami</title>');
  else response.setHeader('Content-Type', 'application/json').end(JSON.stringify(routes[request.url]?.(request, body)));
}

export function listen(address) {
  const certificate = {pfx: readFileSync('/config/server.p12'), passphrase: 'changeit'};
  tls.createServer(certificate, smtp).listen(20465, address);
  tls.createServer(certificate, ldap).listen(20636, address);
  https.createServer(certificate, web).listen(20443, address);
}
