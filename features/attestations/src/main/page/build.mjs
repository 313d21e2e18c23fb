import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';

/* Builds the three scripts. They are committed, so the Maven build needs no Node; .ci/page checks that they match this source. */

const here = import.meta.dirname;
const outputs = {
  'wallet.js': 'META-INF/resources/console',
  'checker.js': 'org/chancery/features/attestations/console',
  'bbs-signer.js': 'org/chancery/features/attestations/token',
};

function licence(name) {
  const directory = join(here, 'node_modules', name);
  const file = readdirSync(directory).find((entry) => /^licen[cs]e/i.test(entry));
  return `${name}:\n${file ? readFileSync(join(directory, file), 'utf8') : JSON.parse(readFileSync(join(directory, 'package.json'))).license}`;
}

for (const [entry, directory] of Object.entries(outputs)) {
  const result = await build({
    absWorkingDir: here,
    entryPoints: [entry],
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    legalComments: 'none',
    metafile: true,
    write: false,
  });
  const packages = Object.keys(result.metafile.inputs).flatMap((path) => path.match(/^node_modules\/((?:@[^/]+\/)?[^/]+)/)?.[1] ?? []);
  const licences = [...new Set(packages)].sort().map(licence).join('\n').replaceAll('\r', '').replaceAll('*/', '* /');
  const file = join(here, '../resources', directory, entry);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `/* Chancery, Apache-2.0. Includes\n${licences}*/\n${result.outputFiles[0].text}`);
}
