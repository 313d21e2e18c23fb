// Validates an unpacked Fiscal Data Package with the Frictionless library, reads its tables and prints the result.
import library from 'datapackage';

const data = await library.Package.load(process.argv[2]);
const fiscal = await (await library.Profile.load('fiscal-data-package')).validate(data.descriptor);
const errors = [...data.errors, ...fiscal.errors].map(String);
const tables = {};
for (const resource of data.resources) {
  // Reading casts each cell to its type, and checks the header and the primary key.
  tables[resource.name] = await resource.read({ keyed: true }).catch((error) => errors.push(String(error)));
}
console.log(`result ${JSON.stringify({ errors, tables })}`);
process.stdin.resume(); // the test ends this process
