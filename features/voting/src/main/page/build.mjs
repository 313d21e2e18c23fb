import { readFileSync } from 'node:fs';
import { build } from 'esbuild';

/* Builds voting.js. It is committed, so the Maven build needs no Node; .ci/page checks that it matches this source. */

const licence = (name) => `${name}:\n${readFileSync(new URL(`node_modules/${name}/LICENSE`, import.meta.url), 'utf8')}`;

await build({
  absWorkingDir: import.meta.dirname,
  entryPoints: ['elements.js'],
  outfile: '../resources/META-INF/resources/console/voting.js',
  bundle: true,
  minify: true,
  format: 'iife',
  target: 'es2022',
  legalComments: 'none',
  banner: { js: `/* Chancery, Apache-2.0. Includes\n${licence('@noble/curves')}\n${licence('@noble/hashes')}*/` },
});
