package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ApplicantRule;
import org.chancery.engine.api.model.CataloguePlacement.Audience;
import org.chancery.engine.api.model.TwinTopics;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.GraphSearch;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.template.SetStatusTask;
import org.w3c.dom.Element;

/** The rules for the extension properties of processes and steps. */
final class ExtensionPropertyRules {

    private static final Map<String, String> EXCHANGE_CODES = Map.of(
            ProcessMetadataParser.WORKER_INPUTS,
            "model.worker-input",
            ProcessMetadataParser.WORKER_RESULTS,
            "model.worker-result",
            MessageDeclarationParser.FIELDS,
            "model.message-field");

    private ExtensionPropertyRules() {}

    /** Forbids declaring personal fields or reserved variables, such as the applicant, as checked facts. */
    static Stream<Finding> checkCheckedFacts(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.of(element)
                .filter(property -> ProcessMetadataParser.CHECKED_FACTS.stream()
                        .anyMatch(name -> BpmnDom.isProperty(property, name)))
                .flatMap(property -> BpmnDom.parseNames(property.getAttribute("value")).stream())
                .filter(name -> FormSchema.RESERVED.contains(name)
                        || files.personalFields().contains(name))
                .sorted()
                .map(name -> finding(file, element, "model.public-fact", Map.of("fact", name)));
    }

    /**
     * Forbids exchanging personal fields or reserved variables with external workers or other cases, because they would be
     * in plaintext. Only the step that reads the twin may set a personal field; its household data is encrypted.
     */
    static Stream<Finding> checkExchangedVariables(ParsedDeployment files, ModelFile file, Element element) {
        String code = EXCHANGE_CODES.get(element.getAttribute("name"));
        if (code == null || !BpmnDom.isExtension(element, "property")) {
            return Stream.empty();
        }
        return BpmnDom.parseNames(element.getAttribute("value")).stream()
                .filter(name -> FormSchema.RESERVED.contains(name)
                        || files.personalFields().contains(name) && !isTwinReadResult(element))
                .sorted()
                .map(name -> finding(file, element, code, Map.of("name", name)));
    }

    private static boolean isTwinReadResult(Element property) {
        return property.getAttribute("name").equals(ProcessMetadataParser.WORKER_RESULTS)
                && BpmnDom.owner(property)
                        .flatMap(task -> BpmnDom.extension(task, "topic"))
                        .filter(TwinTopics.READ::equals)
                        .isPresent();
    }

    /** Requires the process's retention period for personal data to be a number of days. */
    static Stream<Finding> checkRetention(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.of(element)
                .filter(property -> BpmnDom.isProperty(property, ProcessMetadataParser.RETENTION_DAYS))
                .map(property -> property.getAttribute("value"))
                .filter(value -> ProcessMetadataParser.parseDays(value).isEmpty())
                .map(value -> finding(file, element, "model.retention", Map.of("value", value)));
    }

    /**
     * Requires that an ex officio process has no applicant. Witnesses trust the declaration and skip the check that no one
     * decides their own case.
     */
    static Stream<Finding> checkExOfficio(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.of(element)
                .filter(process -> BpmnDom.is(process, "process") && ProcessMetadataParser.declaresExOfficio(process))
                .flatMap(BpmnDom::walk)
                .filter(ExtensionPropertyRules::hasApplicant)
                .map(part -> finding(file, part, "model.ex-officio", Map.of()));
    }

    static Stream<Finding> checkAssurance(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.concat(
                        processProperty(file, element, ProcessMetadataParser.ASSURANCE)
                                .filter(level -> !level.matches("low|substantial|high")),
                        processProperty(file, element, ProcessMetadataParser.PAYOUT)
                                .filter(flag -> !flag.matches("true|false")))
                .map(value -> finding(file, element, "model.assurance", Map.of("value", value)));
    }

    static Stream<Finding> checkPlacement(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.concat(
                        processProperty(file, element, ProcessMetadataParser.AUDIENCE)
                                .flatMap(codes -> BpmnDom.parseNames(codes).stream())
                                .filter(code -> Audience.parse(code).isEmpty()),
                        processProperty(file, element, ProcessMetadataParser.FEATURED)
                                .filter(flag -> !flag.matches("true|false")))
                .map(value -> finding(file, element, "model.placement", Map.of("value", value)));
    }

    /** Also requires that a field takes a company's name or code only if every applicant is a company. */
    static Stream<Finding> checkApplicants(ParsedDeployment files, ModelFile file, Element process) {
        if (!BpmnDom.is(process, "process")) {
            return Stream.empty();
        }
        Set<String> names = BpmnDom.parseNames(
                BpmnDom.property(process, ProcessMetadataParser.APPLICANTS).orElse(""));
        Stream<Finding> malformed = names.stream()
                .filter(name -> !name.matches("[a-z][a-z0-9-]{0,63}") || name.matches("public|businesses|government"))
                .map(name -> finding(file, process, "model.applicants", Map.of("value", name)));
        Stream<Finding> unfilled = BpmnDom.walk(process)
                .flatMap(step -> BpmnDom.formKey(step).map(files.forms()::get).stream())
                .flatMap(form -> form.fields().stream())
                .filter(field -> field.takesCompany() && !names.equals(Set.of(ApplicantRule.COMPANIES)))
                .map(field -> finding(file, process, "model.company-field", Map.of("field", field.key())));
        return Stream.concat(malformed, unfilled);
    }

    /** Requires that the name and number which a process binds to an account are those that its clerks have seen. */
    static Stream<Finding> checkBoundIdentity(ParsedDeployment files, ModelFile file, Element process) {
        if (!BpmnDom.is(process, "process")) {
            return Stream.empty();
        }
        Predicate<String> isSeen = name -> BpmnDom.walk(process).allMatch(step -> {
            Optional<FormField> field = BpmnDom.formKey(step).map(files.forms()::get).stream()
                    .flatMap(form -> form.fields().stream())
                    .filter(any -> any.key().equals(name))
                    .findFirst();
            if (BpmnDom.is(step, "userTask")) {
                return field.map(FormField::readOnly)
                        .orElse(BpmnDom.extension(step, "candidateGroups").isEmpty());
            }
            return !BpmnDom.is(step, "startEvent") || step.getParentNode() != process || field.isPresent();
        });
        return BpmnDom.walk(process)
                .filter(step ->
                        BpmnDom.extension(step, "delegateExpression").orElse("").contains("bindIdentity"))
                .flatMap(step -> Stream.of("identityField", "nameField")
                        .flatMap(property -> BpmnDom.property(step, property).stream())
                        .filter(isSeen.negate())
                        .map(name -> finding(file, step, "model.identity-unseen", Map.of("name", name))));
    }

    /** Warns of an identity number in an application that the engine will not check, unless the process accepts that. */
    static Stream<Finding> findUncheckedIdentities(ParsedDeployment files, ModelFile file, Element element) {
        if (!BpmnDom.is(element, "process")
                || processProperty(file, element, ProcessMetadataParser.ASSURANCE)
                        .anyMatch("low"::equals)) {
            return Stream.empty();
        }
        ProcessMetadata process = ProcessMetadataParser.parse(file, element.getAttribute("id"));
        List<FormField> numbers = process.startForm().map(files.forms()::get).stream()
                .flatMap(form -> form.fields().stream())
                .filter(FormField::identifiesPerson)
                .toList();
        boolean checked =
                process.assurance().needsIdentity() && numbers.stream().anyMatch(FormField::takesOwnIdentity);
        return numbers.stream()
                .filter(field -> !checked)
                .limit(1)
                .map(field -> finding(file, element, "model.identity-unchecked", Map.of("name", field.key())));
    }

    /**
     * Finds an application that can lead to a payment, also in a called process of the pack, without a second factor.
     */
    static Stream<Finding> findUndeclaredPayouts(ParsedDeployment files, ModelFile file, Element element) {
        if (!BpmnDom.is(element, "process")) {
            return Stream.empty();
        }
        String key = element.getAttribute("id");
        ProcessMetadata process = ProcessMetadataParser.parse(file, key);
        boolean undeclared = process.startForm().isPresent()
                && !process.assurance().payout()
                && GraphSearch.reachable(
                                Stream.of(key),
                                caller -> files.findProcess(caller).stream()
                                        .flatMap(found -> found.scope().allNodes())
                                        .map(node -> node.attribute("calledElement")))
                        .stream()
                        .flatMap(reached -> files.findProcess(reached).stream())
                        .anyMatch(reached -> ProcessMetadataParser.parse(reached.file(), reached.key())
                                .paysOut());
        return undeclared ? Stream.of(finding(file, element, "model.payout-undeclared", Map.of())) : Stream.empty();
    }

    private static boolean hasApplicant(Element element) {
        return BpmnDom.is(element, "process")
                        && EngineModules.collect(EngineModule::followUpProcesses)
                                .contains(element.getAttribute("id"))
                || BpmnDom.is(element, "startEvent") && BpmnDom.formKey(element).isPresent()
                || BpmnDom.extension(element, "assignee")
                        .map(String::strip)
                        .equals(Optional.of(TaskAssignmentRule.APPLICANT));
    }

    /** Requires the flags of user tasks to be booleans on a user task, so that a typo cannot decide access. */
    static Stream<Finding> checkTaskFlags(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.of(
                        ProcessMetadataParser.OPENS_DOCUMENTS,
                        ProcessMetadataParser.INVITES_PARTY,
                        ModelStepParser.OPTIONAL)
                .flatMap(name -> BpmnDom.property(element, name).stream()
                        .filter(value -> !BpmnDom.is(element, "userTask") || !value.matches("true|false"))
                        .map(value -> finding(file, element, "model.task-flag", Map.of("name", name, "value", value))));
    }

    /** Requires a target duration to be valid and set on a step; elsewhere it would be ignored. */
    static Stream<Finding> checkTargetDuration(ParsedDeployment files, ModelFile file, Element element) {
        return BpmnDom.property(element, ModelStepParser.TARGET).stream()
                .filter(value -> !ModelStepParser.isStep(element)
                        || ModelStepParser.parseTarget(value).isEmpty())
                .map(value -> finding(file, element, "model.target", Map.of("value", value)));
    }

    /** Requires the jurisdiction field to be a public field of the start form, because a case's shard is public. */
    static Stream<Finding> checkJurisdiction(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.concat(
                processProperty(file, element, ProcessMetadataParser.JURISDICTION)
                        .filter(key -> !isValidRoutingField(
                                files, ProcessMetadataParser.parse(file, element.getAttribute("id")), key))
                        .map(key -> finding(file, element, "model.jurisdiction", Map.of("name", key))),
                processProperty(file, element, ProcessMetadataParser.SHARD)
                        .filter(shard -> !shard.equals(ShardRegistry.MAIN))
                        .map(shard -> finding(file, element, "model.shard", Map.of())));
    }

    private static boolean isValidRoutingField(ParsedDeployment files, ProcessMetadata process, String key) {
        return process.startForm()
                .map(files.forms()::get)
                .flatMap(form -> form.field(key))
                .filter(field -> field.kind() == FormField.Kind.TEXT || field.kind() == FormField.Kind.CHOICE)
                .filter(field -> !field.personal() && !field.readOnly())
                .isPresent();
    }

    /**
     * Requires inbox columns to be non-personal, shared fields, because every department with a task in the case sees them.
     */
    static Stream<Finding> checkInboxColumns(ParsedDeployment files, ModelFile file, Element element) {
        return processProperty(file, element, ProcessMetadataParser.INBOX_COLUMNS)
                .flatMap(keys -> invalidColumns(files, ProcessMetadataParser.parse(file, element.getAttribute("id"))))
                .map(key -> finding(file, element, "model.inbox-column", Map.of("name", key)));
    }

    private static Stream<String> invalidColumns(ParsedDeployment files, ProcessMetadata process) {
        return process.inboxColumns().stream()
                .filter(key -> process.findColumnField(
                                key, form -> Optional.ofNullable(files.forms().get(form)))
                        .isEmpty());
    }

    /** Requires that a letter prints only fields of the case, because it would silently omit any other. */
    static Stream<Finding> checkLetterFields(ParsedDeployment files, ModelFile file, Element element) {
        if (!BpmnDom.isProperty(element, SetStatusTask.LETTER_FIELDS.name())
                && !BpmnDom.isProperty(element, ProcessMetadataParser.LETTER_ADDRESSEE)) {
            return Stream.empty();
        }
        return BpmnDom.parseNames(element.getAttribute("value")).stream()
                .filter(key -> files.forms().values().stream()
                        .allMatch(form -> form.field(key).isEmpty()))
                .filter(key -> file.processKeys()
                        .noneMatch(process -> ProcessMetadataParser.parse(file, process)
                                .templateResults()
                                .contains(key)))
                .sorted()
                .map(key -> finding(file, element, "model.letter-field", Map.of("name", key)));
    }

    /** Requires every element that sends to another case to specify the message and the recipient. */
    static Stream<Finding> checkMessage(ParsedDeployment files, ModelFile file, Element element) {
        return Stream.of(element)
                .filter(MessageDeclarationParser::callsSendHandler)
                .filter(sender -> MessageDeclarationParser.parseOutgoing(file, sender)
                        .filter(sending -> !files.personalFields().contains(sending.recipient()))
                        .isEmpty())
                .map(sender -> finding(file, MessageDeclarationParser.owner(sender), "model.message", Map.of()));
    }

    /** Returns the property's value if the element is one of the file's processes. */
    private static Stream<String> processProperty(ModelFile file, Element element, String name) {
        boolean isProcess = BpmnDom.is(element, "process") && element.getParentNode() == file.root();
        return isProcess ? BpmnDom.property(element, name).stream() : Stream.empty();
    }
}
