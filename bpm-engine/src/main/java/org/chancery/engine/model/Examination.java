package org.chancery.engine.model;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.model.standard.Lint;
import org.operaton.bpm.dmn.engine.DmnEngineException;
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
import org.operaton.bpm.model.xml.ModelException;

/**
 * All that is asked of files before they are deployed, whether somebody deploys them or only wants to know. Made and used
 * within one command of the engine, of which it only reads.
 */
final class Examination {

    private final Map<String, byte[]> resources;
    private final List<Finding> unread = new ArrayList<>();
    private final Files files;
    private final List<Lint> lints;

    /** @param resources file name to content */
    Examination(ModelCheck check, Map<String, byte[]> resources) {
        this.resources = new TreeMap<>(resources);
        this.files = check.read(resources, Examination::inForce, unread);
        this.lints = files.processes().stream()
                .map(file -> new Lint(file.name(), file.root()))
                .toList();
    }

    /** @throws EngineException.NotPermitted if not all nodes could run these models yet */
    List<Finding> errors() {
        List<Finding> findings = new ArrayList<>(unread);
        findings.addAll(findings(ModelCheck.RULES));
        findings.addAll(findings(List.of(new StartMessageRule(Examination::begunBy))));
        if (findings.stream().noneMatch(found -> found.element().isEmpty())) { // each file could be read
            findings.addAll(acrossProcesses(resources));
        }
        // The engine's parser would trip over the same, at other elements and in its own words.
        Set<String> invalid = new HashSet<>();
        lints.stream().flatMap(lint -> lint.errors().stream()).forEach(found -> {
            findings.add(found);
            invalid.add(found.resource());
        });
        resources.entrySet().stream()
                .filter(file -> !invalid.contains(file.getKey()))
                .filter(file -> findings.stream().noneMatch(found -> isUnreadable(found, file.getKey())))
                .flatMap(file -> parsed(file.getKey(), file.getValue()))
                .filter(problem -> findings.stream().noneMatch(found -> sameElement(found, problem)))
                .forEach(findings::add);
        return findings;
    }

    /** Of the standard's rules. */
    List<Finding> warnings() {
        return lints.stream().flatMap(lint -> lint.warnings().stream()).toList();
    }

    /** What these rules find in the files that could be read. */
    List<Finding> findings(List<Rule> rules) {
        return rules.stream().flatMap(rule -> rule.check(files)).toList();
    }

    private static List<Finding> acrossProcesses(Map<String, byte[]> resources) {
        CommandContext context = Context.getCommandContext();
        SeparationAcross across = new SeparationAcross(resources);
        // The query's own list() parses each model, so one that is unreadable would block even its replacement.
        ProcessDefinitionQueryImpl newest = new ProcessDefinitionQueryImpl();
        newest.latestVersion();
        for (ProcessDefinition process :
                context.getProcessDefinitionManager().findProcessDefinitionsByQueryCriteria(newest, null)) {
            ResourceEntity file = context.getResourceManager()
                    .findResourceByDeploymentIdAndResourceName(process.getDeploymentId(), process.getResourceName());
            across.inForce(process.getKey(), file.getName(), file.getBytes());
        }
        return across.findings().toList();
    }

    private static Stream<Finding> parsed(String name, byte[] content) {
        if (name.endsWith(".bpmn")) {
            return parse(name, content);
        }
        return name.endsWith(".dmn") ? transform(name, content) : Stream.empty();
    }

    /** What the decision engine says of decisions, without deploying any. */
    private static Stream<Finding> transform(String name, byte[] content) {
        try {
            Context.getProcessEngineConfiguration()
                    .getDmnEngineConfiguration()
                    .getTransformer()
                    .createTransform()
                    .modelInstance(new ByteArrayInputStream(content))
                    .transformDecisionRequirementsGraph();
            return Stream.empty();
        } catch (DmnEngineException | ModelException e) {
            return Stream.of(new Finding(name, "", "model.parse", details(0, 0, e.getMessage())));
        }
    }

    /** What the engine's own parser says, and what it made of the model, without deploying anything. */
    private static Stream<Finding> parse(String name, byte[] content) {
        ProcessEngineConfigurationImpl engine = Context.getProcessEngineConfiguration();
        DeploymentEntity deployment = new DeploymentEntity();
        deployment.setNew(true); // of an old one, the parser runs processes that do not say whether they are executable
        try {
            BpmnParse parse = new BpmnParser(engine.getExpressionManager(), engine.getBpmnParseFactory())
                    .createParse()
                    .deployment(deployment)
                    .sourceInputStream(new ByteArrayInputStream(content))
                    .name(name);
            parse.execute();
            return parse.getProcessDefinitions().stream().flatMap(process -> Behaviours.refused(name, process));
        } catch (ParseException e) {
            return e.getResourceReports().stream()
                    .flatMap(report -> report.getErrors().stream())
                    .map(problem -> finding(name, problem));
        } catch (ProcessEngineException e) {
            return Stream.of(new Finding(name, "", "model.parse", details(0, 0, e.getMessage())));
        }
    }

    private static Finding finding(String resource, Problem problem) {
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

    /** The engine trips over what a rule has named already, and says it less well. */
    private static boolean sameElement(Finding found, Finding problem) {
        return found.resource().equals(problem.resource())
                && (problem.element().isEmpty() || found.element().equals(problem.element()));
    }

    private static Optional<String> begunBy(String message) {
        CommandContext context = Context.getCommandContext();
        return Optional.ofNullable(context.getEventSubscriptionManager()
                        .findMessageStartEventSubscriptionByNameAndTenantId(message, null))
                .map(start ->
                        context.getProcessDefinitionManager().findLatestProcessDefinitionById(start.getConfiguration()))
                .map(ProcessDefinition::getKey);
    }

    private static boolean inForce(String processKey) {
        return Context.getCommandContext()
                        .getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(processKey, null)
                != null;
    }
}
