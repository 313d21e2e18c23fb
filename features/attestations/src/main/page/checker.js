/* The page of CheckerController. It needs the network only to ask for a newer status list or a missing key. */
import { decodeJwt } from 'jose';
import decodeQR from 'qr/decode.js';
import { verifyCredential } from './credentials.js';
import { createWords, h, notice } from './dom.js';
import { Joiner } from './frames.js';
import { BBS_CURVE, PREFIX, verifyPredicate } from './predicates.js';
import { MAX_AGE, Refusal } from './trust.js';

const FETCH_MILLIS = 3000;
const SCAN_MILLIS = 100;

const data = JSON.parse(document.getElementById('data').textContent);
const words = createWords(data);
const { t } = words;
const office = data.issuers.find(({ name }) => name === 'self');

/** Adds the office's BBS key. A page lacks it if the node had only just started. */
async function loadBbsKey() {
  try {
    data.bbsKey ??= (await (await fetch(data.keysPath)).json()).keys.find(({ crv }) => crv === BBS_CURVE);
  } catch {
    throw new Refusal('status-unknown');
  }
  if (!office.keys.includes(data.bbsKey)) office.keys.push(data.bbsKey);
}

const code = h('p', { className: 'challenge', translate: false });
const result = h('div', { className: 'result', tabIndex: -1 });
const progress = h('p', { role: 'status' });
const video = h('video', { hidden: true, muted: true, playsInline: true });
const entered = h('textarea', { id: 'presentation', rows: 4, spellcheck: false });
let challenge;

/** A new code after each success keeps anyone from showing a copy of what they have seen. */
function newChallenge() {
  challenge = String(crypto.getRandomValues(new Uint32Array(1))[0] % 1e8).padStart(8, '0');
  code.textContent = `${challenge.slice(0, 4)} ${challenge.slice(4)}`;
}

async function findLists(uri) {
  try {
    const token = await (await fetch(uri, { signal: AbortSignal.timeout(FETCH_MILLIS), credentials: 'omit' })).text();
    if (decodeJwt(token).sub === uri) data.lists.push(token);
  } catch {
    // offline: the lists in this page answer, as of their time
  }
  return data.lists.filter((token) => decodeJwt(token).sub === uri);
}

async function describe(text) {
  const now = Date.now() / 1000;
  if (now > data.created + MAX_AGE) throw new Refusal('old-page');
  const source = ({ issuer, vct }) => h('p', {}, t('checker.issuer', words.title(vct), issuer.title, new URL(issuer.url).host));
  if (text.startsWith(PREFIX)) {
    await loadBbsKey();
    const proof = await verifyPredicate(text, data.issuers, challenge, now);
    return notice('done', t('checker.proven', words.predicate(proof.vct, proof.name), proof.day), source(proof), h('p', {}, t('checker.proven.text')));
  }
  const credential = await verifyCredential(text, data.issuers, findLists, challenge, now);
  return notice('done', t('checker.valid', words.time(credential.asOf)), source(credential), words.facts(credential.vct, credential.claims));
}

async function check(text) {
  result.replaceChildren(h('p', { role: 'status' }, t('wallet.working')));
  try {
    result.replaceChildren(await describe(text.trim()));
    entered.value = '';
    newChallenge();
  } catch (error) {
    const reason = error instanceof Refusal ? error.message : 'malformed';
    result.replaceChildren(notice('problem', t('checker.refused'), h('p', {}, t(`refusal.${reason}`)), error.asOf && h('p', {}, t('checker.as-of', words.time(error.asOf)))));
  }
  result.focus();
}

function stopCamera() {
  video.srcObject?.getTracks().forEach((track) => track.stop());
  Object.assign(video, { srcObject: null, hidden: true });
  scan.textContent = t('checker.scan');
  progress.textContent = '';
}

function readFrame(canvas) {
  try {
    const context = Object.assign(canvas, { width: video.videoWidth, height: video.videoHeight }).getContext('2d', { willReadFrequently: true });
    context.drawImage(video, 0, 0);
    return decodeQR(context.getImageData(0, 0, canvas.width, canvas.height));
  } catch {
    return ''; // no code in this picture
  }
}

async function toggleCamera() {
  if (video.srcObject) return stopCamera();
  try {
    video.srcObject = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 1280 } });
    video.hidden = false;
    await video.play();
  } catch {
    stopCamera();
    progress.textContent = t('checker.no-camera');
    return;
  }
  scan.textContent = t('checker.stop');
  const [joiner, canvas] = [new Joiner(), h('canvas')];
  while (video.srcObject) {
    const { known, count, text } = joiner.add(readFrame(canvas));
    if (count) progress.textContent = t('checker.progress', known, count);
    if (text) {
      stopCamera();
      await check(text);
    }
    await new Promise((resolve) => setTimeout(resolve, SCAN_MILLIS));
  }
}

const scan = h('button', { type: 'button', className: 'primary', onclick: toggleCamera }, t('checker.scan'));
const otherLanguage = data.language === 'en' ? { code: 'zh', name: '中文' } : { code: 'en', name: 'English' };

newChallenge();
document.querySelector('main').append(
  h('a', { className: 'language', href: `${data.url}?language=${otherLanguage.code}`, lang: otherLanguage.code }, otherLanguage.name),
  h('h1', {}, t('checker.title')),
  result,
  h('h2', {}, t('checker.step.code')),
  code,
  h('h2', {}, t('checker.step.scan')),
  scan,
  progress,
  video,
  h(
    'form',
    { onsubmit: (event) => (event.preventDefault(), check(entered.value)) },
    h('label', { htmlFor: entered.id }, t('checker.paste')),
    entered,
    h('button', {}, t('checker.check')),
  ),
  h('h2', {}, t('checker.offline')),
  h('p', {}, t('checker.offline.text')),
  h('p', {}, h('a', { href: `${data.url}?save&language=${data.language.slice(0, 2)}` }, t('checker.save'))),
);
