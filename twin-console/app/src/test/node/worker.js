// A worker that uses Camunda's unmodified client; ExternalTaskClientsIT also tests the Java client. It exits when
// standard input closes.
import { BasicAuthInterceptor, Client, Variables } from 'camunda-external-task-client-js';

const [baseUrl, username, password, topic] = process.argv.slice(2);
const client = new Client({
  baseUrl,
  asyncResponseTimeout: 60_000,
  lockDuration: 600_000,
  interceptors: new BasicAuthInterceptor({ username, password }),
});
let givenBack = false;

client.subscribe(topic, async ({ task, taskService }) => {
  const company = task.variables.get('company');
  if (company === 'Altai') {
    await taskService
      .complete(task, new Variables().set('company', 'another'))
      .catch((refusal) => console.log(`refused ${refusal.httpStatusCode}`));
    await taskService.handleBpmnError(task, 'unpaid', 'no such account');
  } else if (!givenBack) {
    givenBack = true;
    await taskService.unlock(task);
  } else if (task.retries === null) {
    await taskService.extendLock(task, 900_000);
    await taskService.handleFailure(task, { errorMessage: 'the bank is shut', retries: 2, retryTimeout: 100 });
  } else {
    await taskService.complete(task, new Variables().setAll({ paid: true, receipt: `${company} ${task.retries}` }));
  }
});
client.on('poll:error', (error) => console.error(error));
client.on('handler:error', (error) => console.error(error));
process.stdin.on('end', () => process.exit()).resume();
