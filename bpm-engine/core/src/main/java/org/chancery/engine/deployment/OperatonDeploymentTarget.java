package org.chancery.engine.deployment;

import java.io.ByteArrayInputStream;
import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.DeploymentTarget;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.organisation.OrgChartRepository;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.organisation.TaskAssignment;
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

/** The engine whose command runs on this thread, as the model checks see it. */
public final class OperatonDeploymentTarget implements DeploymentTarget {

    @Override
    public Connection connection() {
        return CommandTransactionRunner.connection();
    }

    @Override
    public Map<String, DeployedFile> findLatestFiles() {
        CommandContext context = Context.getCommandContext();
        Map<String, DeployedFile> found = new TreeMap<>();
        // Avoid the query's list(): it parses every model, so an unreadable one would block its own replacement.
        ProcessDefinitionQueryImpl latest = new ProcessDefinitionQueryImpl();
        latest.latestVersion();
        for (ProcessDefinition process :
                context.getProcessDefinitionManager().findProcessDefinitionsByQueryCriteria(latest, null)) {
            ResourceEntity file = context.getResourceManager()
                    .findResourceByDeploymentIdAndResourceName(process.getDeploymentId(), process.getResourceName());
            found.put(process.getKey(), new DeployedFile(file.getName(), file.getBytes()));
        }
        return found;
    }

    @Override
    public Stream<Finding> parseBpmn(String name, byte[] content) {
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

    @Override
    public Optional<String> findProcessStartedBy(String message) {
        CommandContext context = Context.getCommandContext();
        return Optional.ofNullable(context.getEventSubscriptionManager()
                        .findMessageStartEventSubscriptionByNameAndTenantId(message, null))
                .map(start ->
                        context.getProcessDefinitionManager().findLatestProcessDefinitionById(start.getConfiguration()))
                .map(ProcessDefinition::getKey);
    }

    @Override
    public boolean isDeployed(String processKey) {
        return Context.getCommandContext()
                        .getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(processKey, null)
                != null;
    }

    @Override
    public Optional<Map<String, byte[]>> findLatestDeployment(String processKey) {
        CommandContext context = Context.getCommandContext();
        return Optional.ofNullable(context.getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(processKey, null))
                .map(process ->
                        context.getResourceManager().findResourcesByDeploymentId(process.getDeploymentId()).stream()
                                .collect(Collectors.toMap(ResourceEntity::getName, ResourceEntity::getBytes)));
    }

    @Override
    public Set<String> findGroups() {
        Set<String> groups = new TreeSet<>();
        new StaffRepository(connection())
                .findAll()
                .forEach(member -> groups.addAll(TaskAssignment.departments(member.account())));
        new OrgChartRepository(connection()).positions().forEach(position -> groups.addAll(position.groups()));
        return groups;
    }
}
