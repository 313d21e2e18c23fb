package org.chancery.engine.model;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Edition;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.model.standard.Lint;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.history.UserOperationLogEntry;
import org.operaton.bpm.engine.repository.DeploymentBuilder;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/**
 * Queries the version history of deployments and what new files would replace. Requires a transaction. It uses SQL
 * because the engine's queries parse every model, so an unreadable one would block its own replacement.
 */
public record Lineage(ProcessEngine engine, DeployedFiles files) {

    private static final String PROCESSES = "ACT_RE_PROCDEF";
    private static final String DECISIONS = "ACT_RE_DECISION_DEF";

    /** The deployment of one version. */
    public record Deployment(Edition.Deployed version, String id, Instant at) {}

    /** The origin of the latest version of a process or decision. */
    private record Source(String deployment, String file) {}

    /** Returns the versions of a process, newest first. */
    public static List<Deployment> versions(Connection connection, String process) {
        return Sql.ask(
                connection,
                "select p.VERSION_, d.ID_, d.DEPLOY_TIME_ from ACT_RE_PROCDEF p"
                        + " join ACT_RE_DEPLOYMENT d on d.ID_ = p.DEPLOYMENT_ID_ where p.KEY_ = ? order by p.VERSION_ desc",
                row -> new Deployment(
                        new Edition.Deployed(process, row.getInt(1)),
                        row.getString(2),
                        row.getTimestamp(3).toInstant()),
                process);
    }

    public static Optional<Edition.Deployed> newest(Connection connection, String process) {
        return Sql.ask(connection, "select VERSION_ from ACT_RE_PROCDEF where KEY_ = ?", row -> row.getInt(1), process)
                .stream()
                .max(Integer::compare)
                .map(version -> new Edition.Deployed(process, version));
    }

    /** Returns the deployment id of a version. */
    public static Optional<String> deployment(Connection connection, Edition.Deployed version) {
        return Sql.ask(
                        connection,
                        "select DEPLOYMENT_ID_ from ACT_RE_PROCDEF where KEY_ = ? and VERSION_ = ?",
                        row -> row.getString(1),
                        version.service(),
                        version.version())
                .stream()
                .findFirst();
    }

    /** Returns the keys of the processes that Operaton would deploy from the readable files. */
    public static List<String> processes(ModelFiles files) {
        return readable(files, ".bpmn").flatMap(Lineage::processes).toList();
    }

    static Stream<String> processes(ModelFile file) {
        return Bpmn.children(file.root())
                .filter(at -> Bpmn.is(at, "process") && Lint.isExecutable(at))
                .map(at -> at.getAttribute("id").strip());
    }

    private static Stream<String> decisions(ModelFile file) {
        return Bpmn.children(file.root())
                .filter(at -> "decision".equals(at.getLocalName()))
                .map(at -> at.getAttribute("id").strip());
    }

    static Stream<ModelFile> readable(ModelFiles files, String suffix) {
        return files.ending(suffix).entrySet().stream().flatMap(file -> {
            try {
                return Stream.of(ModelFile.read(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8)));
            } catch (ModelFile.Unreadable named) { // reported by the checks and at deployment
                return Stream.empty();
            }
        });
    }

    /**
     * Returns the keys of definitions that the draft would replace although they were not deployed with its base
     * version. A decision table shared by two services is excluded as long as it is unchanged.
     */
    public List<String> foreign(Connection connection, Optional<Edition.Deployed> base, ModelFiles drafted) {
        Optional<String> own = base.flatMap(version -> deployment(connection, version));
        Predicate<Source> other = source -> !own.equals(Optional.of(source.deployment()));
        Stream<String> processes = processes(drafted).stream()
                .filter(key -> source(connection, PROCESSES, key).filter(other).isPresent());
        Stream<String> decisions = readable(drafted, ".dmn")
                .flatMap(file -> decisions(file)
                        .filter(key -> source(connection, DECISIONS, key)
                                .filter(other)
                                .flatMap(source -> files.text(source.deployment(), source.file()))
                                .filter(text -> !text.equals(drafted.texts().get(file.name())))
                                .filter(text -> !own.flatMap(id -> files.text(id, file.name()))
                                        .equals(Optional.of(text)))
                                .isPresent()));
        return Stream.concat(processes, decisions).toList();
    }

    /** Returns whether exactly these files were ever deployed together. */
    public boolean wasDeployed(Connection connection, Map<String, byte[]> resources) {
        return Sql.ask(
                        connection,
                        "select ID_ from ACT_RE_DEPLOYMENT order by DEPLOY_TIME_ desc",
                        row -> row.getString(1))
                .stream()
                .map(files::files)
                .anyMatch(there -> there.keySet().equals(resources.keySet())
                        && resources.keySet().stream()
                                .allMatch(name -> Arrays.equals(there.get(name), resources.get(name))));
    }

    /** Returns whether these files would replace a process or decision that a user, rather than a node, deployed. */
    public boolean replacesWhatPersonsDeployed(Connection connection, ModelFiles shipped) {
        return Stream.concat(
                        processes(shipped).stream().map(key -> source(connection, PROCESSES, key)),
                        readable(shipped, ".dmn")
                                .flatMap(Lineage::decisions)
                                .map(key -> source(connection, DECISIONS, key)))
                .flatMap(Optional::stream)
                .anyMatch(source -> engine.getHistoryService()
                                .createUserOperationLogQuery()
                                .deploymentId(source.deployment())
                                .operationType(UserOperationLogEntry.OPERATION_TYPE_CREATE)
                                .count()
                        > 0);
    }

    private static Optional<Source> source(Connection connection, String table, String key) {
        return Sql.ask(
                        connection,
                        "select DEPLOYMENT_ID_, RESOURCE_NAME_ from " + table
                                + " where KEY_ = ? order by VERSION_ desc",
                        row -> new Source(row.getString(1), row.getString(2)),
                        key)
                .stream()
                .findFirst();
    }

    /**
     * Deploys the files in the current transaction, without duplicate filtering.
     *
     * @param service the key of one of their processes
     * @return the new version of that process
     */
    public int deploy(Actor by, String service, ModelFiles next) {
        engine.getIdentityService().setAuthenticatedUserId(by.personId());
        try {
            DeploymentBuilder deployment =
                    engine.getRepositoryService().createDeployment().name(service);
            next.resources()
                    .forEach((name, content) -> deployment.addInputStream(name, new ByteArrayInputStream(content)));
            return deployment.deployWithResult().getDeployedProcessDefinitions().stream()
                    .filter(definition -> definition.getKey().equals(service))
                    .mapToInt(ProcessDefinition::getVersion)
                    .findFirst()
                    .orElseThrow();
        } finally {
            engine.getIdentityService().clearAuthentication();
        }
    }
}
