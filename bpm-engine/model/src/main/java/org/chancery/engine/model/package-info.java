/**
 * Reads and validates process models.
 *
 * <h2>Rules for model authors</h2>
 *
 * <ul>
 *   <li>A deployment contains {@code .bpmn}, {@code .dmn}, {@code .form} and {@code .properties} files in UTF-8.
 *       Unreadable files are rejected. A form must be deployed with the process that uses it, and its {@code id} is its
 *       key. Reference it with {@code camunda:formRef="key" camunda:formRefBinding="deployment"}, not
 *       {@code camunda:formKey}.
 *   <li>A process must conform to BPMN 2.0.2 and use nothing that the engine would ignore; see
 *       {@link org.chancery.engine.model.lint}. Every path must lead to an end event.
 *   <li>Elements may be nested 100 deep, and an expression may have 1,000 characters.
 *   <li>{@code errorRef} must be the id of an {@code <error>} in the same file. {@code camunda:in businessKey} is
 *       rejected, because a called process belongs to its caller's case.
 *   <li>Extensions must use the namespace of either Camunda or Operaton, inside {@code extensionElements}
 *       or as attributes. The only task type is {@code camunda:type="external"}. Other namespaces are allowed only for
 *       ignored extensions and
 *       attributes and the diagram.
 *   <li>Expressions ({@code ${…}}) may contain only variables, literals and operators: no properties or calls.
 *       {@code applicant} (a person id), {@code caseNumber} and {@code organisation} are always available. Service task
 *       handlers can be called only with {@code camunda:delegateExpression="${name}"}.
 *   <li>FEEL conditions ({@code language="feel"}) and decisions must not use {@code now()}, {@code today()},
 *       {@code random number()}, {@code uuid()} or external functions, which cannot be replayed.
 *   <li>Rules of a decision table must not overlap under {@code UNIQUE}, or overlap with different outputs under
 *       {@code ANY}. Cells must match their column's type; see {@link org.chancery.engine.dmnanalysis}.
 *   <li>Map the outputs of a multi-output decision individually: {@code <camunda:outputParameter
 *       name="reason"><camunda:script scriptFormat="feel">decisionResult[1].reason}.
 *   <li>A user task needs a form, and either {@code camunda:candidateGroups="amr"} (one organisation code) or {@code
 *       camunda:assignee="${applicant}"}. {@code potentialOwner} and similar elements are rejected.
 *   <li>The extension property {@code separateFrom} of a group's task or an external task lists tasks that the same
 *       person must not also perform, in either order. If a task lists itself, each instance needs a different person.
 *       {@code PROCESS/ID} refers to a task in another process of the same case.
 *   <li>The extension property {@code defectsNotice} marks a task that issues a correction notice, and names the
 *       applicant's response task. No further notice task can start before that response.
 *   <li>The extension property {@code opensDocuments} ({@code true} or {@code false}) sets whether a user task grants
 *       access to the applicant's documents. By default, it does so only if its form shows every personal field of the
 *       start form.
 *   <li>An external task's topic must equal or start with the code of the workers' organisation ({@code it-pay}), as
 *       must the names of messages and signals that workers send. The extension properties {@code workerInputs} and
 *       {@code workerResults} list the variables that the worker receives and may set; both default to none.
 *   <li>The process's extension property {@code jurisdiction} names the public start form field that routes cases to
 *       shards. Without it, all cases go to the main shard.
 *   <li>A send task or message throw event sends to another case with {@code
 *       camunda:delegateExpression="${sendMessage}"} and its {@code messageRef}. The property {@code recipient} names
 *       the variable with the target case number, and {@code messageFields} the variables to send. The message is
 *       buffered until the target case waits for that message name or ends. On the receiving element,
 *       {@code messageFields} lists the accepted variables; {@code sender} is the sending case's number. A user who can
 *       enter a recipient can address any case, so the receiving model must decide which senders to trust.
 *   <li>A service task or send task may call a {@link org.chancery.engine.spi.template.TaskTemplate}, configured by
 *       extension properties. An external task with the topic {@code twin-read} needs a {@code purpose}.
 *   <li>A process whose extension property {@code exOfficio} is {@code true} has no start form and no applicant tasks.
 *       The city's twin or its operators start its cases.
 *   <li>Message bundles are {@code <processKey>_en.properties} and {@code <processKey>_zh_CN.properties}, in UTF-8.
 *       Their keys are {@code title}, {@code summary}, {@code element.<id>}, {@code field.<key>} and
 *       {@code option.<key>.<value>}; for decisions, {@code decision.<id>}, {@code column.<expression or name>} and
 *       {@code rule.<id>}.
 * </ul>
 */
package org.chancery.engine.model;
