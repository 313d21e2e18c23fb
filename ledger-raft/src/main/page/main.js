import { verifyCertificates } from './certificate.js';
import { verifyCase, verifyPage } from './proof-page.js';
import { ChanceryVerify } from './element.js';
import { objectIn } from './json.js';
import { buildTrust, withHistory } from './key-history.js';
import { CasePage } from './page.js';
import { parseTrust } from './policy.js';
import { computedBy, isSigned } from './primitives.js';
import { applyLaterStatuses, verify } from './receipt.js';
import { parseCertificationPolicy } from './certification-policy.js';

/* The entry point for the console's /verify, for proof pages, and for manual verification. */
globalThis.chancery = Object.freeze({
  computedBy,
  inTheLightOf: applyLaterStatuses,
  isSigned,
  objectIn,
  parseSealPolicy: parseCertificationPolicy,
  parseTrust,
  trusting: buildTrust,
  verify,
  verifyCase,
  verifyCertificates,
  verifyPage,
  withHistory,
});

if (!customElements.get('chancery-receipt-check')) customElements.define('chancery-receipt-check', ChanceryVerify);

const block = document.getElementById('chancery-case');
const root = document.getElementById('chancery-page');
if (block && root) new CasePage(root, block.textContent).show();
