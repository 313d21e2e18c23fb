package org.chancery.engine.model;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.EngineModules;
import org.chancery.engine.FieldValidator;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.PackManifest;
import org.chancery.engine.expression.DmnModel;
import org.chancery.engine.model.lint.BpmnLinter;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.template.TemplateTask;
import org.operaton.bpm.engine.ParseException;
import org.operaton.bpm.engine.Problem;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.impl.ProcessDefinitionQueryImpl;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParse;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/**
 * Runs all checks on a set of files, for a deployment or a dry run. Must be created and used within one engine
 * command.
 */
final class DeploymentValidator {

    private final Map<String, byte[]> resources;
    private final List<Finding> readErrors = new ArrayList<>();
    private final ParsedDeployment files;
    private final Map<String, ResourceEntity> latestFiles = findLatestFiles();
    private final List<BpmnLinter> linters;
    private final List<Finding> dataFlow;
    private final OrganisationRules organisation;
    private final Map<String, FieldValidator> fieldChecks;
    private DeploymentExtension.Pack pack;

    /**
     * @param resources file name to content
     * @param checkOrganisation false when the node itself deploys, which must not depend on who is on the staff
     */
    DeploymentValidator(ModelRuleChecker checker, Map<String, byte[]> resources, boolean checkOrganisation) {
        this.resources = new TreeMap<>(resources);
        this.fieldChecks = checker.fieldChecks();
        this.files = checker.read(resources, DeploymentValidator::isDeployed, readErrors);
        this.dataFlow = applyRules(List.of(
                new DataFlowRule(key -> readDeployed(checker, key), findCallers(checker), this::allowsPersonalInput)));
        this.organisation = checkOrganisation ? OrganisationRules.read(connection()) : new OrganisationRules(Set.of());
        this.linters = files.processes().stream()
                .map(file -> new BpmnLinter(file.name(), file.graph()))
                .toList();
    }

    /** @throws EngineException.NotPermitted if some nodes do not support these models yet */
    List<Finding> errors() {
        List<Finding> missingFeatures = applyRules(List.of(new RequiredFeatureRule(resources)));
        if (!missingFeatures.isEmpty()) {
            return missingFeatures; // most other findings would only follow from these
        }
        List<Finding> findings = new ArrayList<>(readErrors);
        findings.addAll(applyRules(ModelRuleChecker.RULES));
        findings.addAll(applyRules(List.of(new StartMessageRule(DeploymentValidator::findProcessStartedBy))));
        if (findings.stream().noneMatch(found -> found.element().isEmpty())) { // all files were readable
            findings.addAll(checkCrossProcessSeparation());
            forEachModule((module, pack) -> findings.addAll(module.check(connection(), pack)));
            if (resources.containsKey(PackManifest.FILE)) {
                String manifest = new String(resources.get(PackManifest.FILE), StandardCharsets.UTF_8);
                findings.addAll(applyRules(List.of(new ManifestRule(manifest))));
            }
        }
        // Skip the engine's parser for files with lint errors; it would report the same problems differently.
        Set<String> invalid = new HashSet<>();
        linters.stream().flatMap(linter -> linter.errors().stream()).forEach(found -> {
            findings.add(found);
            invalid.add(found.resource());
        });
        resources.entrySet().stream()
                .filter(file -> !invalid.contains(file.getKey()))
                .filter(file -> findings.stream().noneMatch(found -> isUnreadable(found, file.getKey())))
                .flatMap(file -> checkWithEngine(file.getKey(), file.getValue()))
                .filter(problem -> findings.stream().noneMatch(found -> isDuplicate(found, problem)))
                .forEach(findings::add);
        findings.addAll(applyRules(List.of(ModelRule.eachElement(organisation::checkDepartment))));
        // An element that is already wrong would only get follow-up errors.
        findings.addAll(dataFlow.stream()
                .filter(problem -> !DataFlowRule.isWarning(problem)
                        && findings.stream().noneMatch(found -> isDuplicate(found, problem)))
                .toList());
        return findings;
    }

    /** Lets the modules store what the files declare. Only for a deployment without {@link #errors}. */
    void notifyModules() {
        forEachModule((module, pack) -> module.onDeployed(connection(), pack));
    }

    private void forEachModule(BiConsumer<DeploymentExtension, DeploymentExtension.Pack> action) {
        EngineModules.enabled(DeploymentExtension.class).forEach(module -> action.accept(module, pack()));
    }

    private boolean allowsPersonalInput(TemplateTask task, String input) {
        return EngineModules.enabled(DeploymentExtension.class).stream()
                .anyMatch(module -> module.allowsPersonalInput(connection(), pack(), task, input));
    }

    private DeploymentExtension.Pack pack() {
        if (pack == null) {
            pack = toPack();
        }
        return pack;
    }

    private DeploymentExtension.Pack toPack() {
        ModelFiles texts = ModelFiles.read(resources);
        String main = texts.manifest().map(PackManifest::process).orElse("");
        return new DeploymentExtension.Pack(
                texts,
                files.executableProcesses()
                        .map(ParsedDeployment.Process::key)
                        .sorted(Comparator.comparing(key -> !key.equals(main)))
                        .toList(),
                files.executableProcesses().flatMap(TemplateRule::findTasks).toList(),
                files.forms(),
                fieldChecks);
    }

    private static Connection connection() {
        return TransactionRunner.connection(Context.getCommandContext());
    }

    List<Finding> warnings() {
        return Stream.of(
                        linters.stream().flatMap(linter -> linter.warnings().stream()),
                        dataFlow.stream().filter(DataFlowRule::isWarning),
                        ModelRule.eachElement(organisation::checkWorker).check(files))
                .flatMap(found -> found)
                .toList();
    }

    /** Applies the rules to the readable files. */
    List<Finding> applyRules(List<ModelRule> rules) {
        return rules.stream().flatMap(rule -> rule.check(files)).toList();
    }

    private List<Finding> checkCrossProcessSeparation() {
        CrossProcessSeparationCheck separation = new CrossProcessSeparationCheck(resources);
        String incoming = resources.values().stream()
                .map(content -> new String(content, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        latestFiles.forEach((key, file) -> {
            if (incoming.contains(key) || namesCheckedProcess(file)) { // parsing all would take quadratic time
                separation.addDeployed(key, file.getName(), file.getBytes());
            }
        });
        return separation.findings().toList();
    }

    /** Returns the deployed processes that these files do not replace, and that may call one of theirs. */
    private List<ParsedDeployment.Process> findCallers(ModelRuleChecker checker) {
        return latestFiles.keySet().stream()
                .filter(key -> files.findProcess(key).isEmpty() && namesCheckedProcess(latestFiles.get(key)))
                .flatMap(key -> readDeployed(checker, key).flatMap(found -> found.findProcess(key)).stream())
                .toList();
    }

    private boolean namesCheckedProcess(ResourceEntity file) {
        String text = new String(file.getBytes(), StandardCharsets.UTF_8);
        return files.executableProcesses().anyMatch(process -> text.contains(process.key()));
    }

    /** Returns the file with the latest version of each process, by key. */
    private static Map<String, ResourceEntity> findLatestFiles() {
        CommandContext context = Context.getCommandContext();
        Map<String, ResourceEntity> found = new TreeMap<>();
        // Avoid the query's list(): it parses every model, so an unreadable one would block its own replacement.
        ProcessDefinitionQueryImpl latest = new ProcessDefinitionQueryImpl();
        latest.latestVersion();
        for (ProcessDefinition process :
                context.getProcessDefinitionManager().findProcessDefinitionsByQueryCriteria(latest, null)) {
            ResourceEntity file = context.getResourceManager()
                    .findResourceByDeploymentIdAndResourceName(process.getDeploymentId(), process.getResourceName());
            found.put(process.getKey(), file);
        }
        return found;
    }

    private static Stream<Finding> checkWithEngine(String name, byte[] content) {
        if (name.endsWith(".bpmn")) {
            return parseBpmn(name, content);
        }
        return name.endsWith(".dmn") ? parseDmn(name, content) : Stream.empty();
    }

    /** Returns the DMN engine's errors, without deploying anything. */
    private static Stream<Finding> parseDmn(String name, byte[] content) {
        try {
            DmnModel.parse(content);
            return Stream.empty();
        } catch (EngineException e) {
            return Stream.of(new Finding(name, "", e.code(), e.details()));
        }
    }

    /** Returns the engine's parse errors and any forbidden activity behaviours, without deploying anything. */
    private static Stream<Finding> parseBpmn(String name, byte[] content) {
        ProcessEngineConfigurationImpl engine = Context.getProcessEngineConfiguration();
        DeploymentEntity deployment = new DeploymentEntity();
        deployment.setNew(true); // otherwise the parser treats a missing isExecutable as true
        try {
            BpmnParse parse = new BpmnParser(engine.getExpressionManager(), engine.getBpmnParseFactory())
                    .createParse()
                    .deployment(deployment)
                    .sourceInputStream(new ByteArrayInputStream(content))
                    .name(name);
            parse.execute();
            return parse.getProcessDefinitions().stream()
                    .flatMap(process -> ActivityBehaviorAllowlist.check(name, process));
        } catch (ParseException e) {
            return e.getResourceReports().stream()
                    .flatMap(report -> report.getErrors().stream())
                    .map(problem -> toFinding(name, problem));
        } catch (ProcessEngineException e) {
            return Stream.of(new Finding(name, "", "model.parse", details(0, 0, e.getMessage())));
        }
    }

    private static Finding toFinding(String resource, Problem problem) {
        return new Finding(
                resource,
                Optional.ofNullable(problem.getMainElementId()).orElse(""),
                "model.parse",
                details(problem.getLine(), problem.getColumn(), problem.getMessage()));
    }

    private static Map<String, Object> details(int line, int column, String reason) {
        return Map.of("line", line, "column", column, "reason", String.valueOf(reason));
    }

    private static boolean isUnreadable(Finding found, String name) {
        return found.resource().equals(name) && found.element().isEmpty();
    }

    /** Returns whether a parser error repeats a rule's finding, which has the clearer message. */
    private static boolean isDuplicate(Finding found, Finding problem) {
        return found.resource().equals(problem.resource())
                && (problem.element().isEmpty() || found.element().equals(problem.element()));
    }

    private static Optional<String> findProcessStartedBy(String message) {
        CommandContext context = Context.getCommandContext();
        return Optional.ofNullable(context.getEventSubscriptionManager()
                        .findMessageStartEventSubscriptionByNameAndTenantId(message, null))
                .map(start ->
                        context.getProcessDefinitionManager().findLatestProcessDefinitionById(start.getConfiguration()))
                .map(ProcessDefinition::getKey);
    }

    private static Optional<ParsedDeployment> readDeployed(ModelRuleChecker checker, String processKey) {
        CommandContext context = Context.getCommandContext();
        return Optional.ofNullable(context.getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(processKey, null))
                .map(process ->
                        context.getResourceManager().findResourcesByDeploymentId(process.getDeploymentId()).stream()
                                .collect(Collectors.toMap(ResourceEntity::getName, ResourceEntity::getBytes)))
                .map(resources -> checker.read(resources, DeploymentValidator::isDeployed, new ArrayList<>()));
    }

    private static boolean isDeployed(String processKey) {
        return Context.getCommandContext()
                        .getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(processKey, null)
                != null;
    }
}
