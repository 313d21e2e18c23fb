package org.chancery.engine.deployment;

import java.io.ByteArrayInputStream;
import java.sql.Connection;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.model.ModelFile;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.repository.DeploymentBuilder;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/**
 * Queries the version history of deployments and what new files would replace. Requires a transaction. It uses SQL
 * because the engine's queries parse every model, so an unreadable one would block its own replacement.
 */
public record DeploymentHistory(ProcessEngine engine, DeploymentResourceCache files) {

    private static final String PROCESSES = "ACT_RE_PROCDEF";
    private static final String DECISIONS = "ACT_RE_DECISION_DEF";

    /** The deployment of one version. */
    public record Deployment(ModelRevisionRef.DeployedVersion version, String id, Instant at) {}

    /** The origin of the latest version of a process or decision. */
    private record Source(String deploymentId, String file) {}

    /** Returns the versions of a process, newest first. */
    public static List<Deployment> findVersions(Connection connection, String process) {
        return Jdbc.query(
                connection,
                "select p.VERSION_, d.ID_, d.DEPLOY_TIME_ from ACT_RE_PROCDEF p"
                        + " join ACT_RE_DEPLOYMENT d on d.ID_ = p.DEPLOYMENT_ID_ where p.KEY_ = ? order by p.VERSION_ desc",
                row -> new Deployment(
                        new ModelRevisionRef.DeployedVersion(process, row.getInt(1)),
                        row.getString(2),
                        row.getTimestamp(3).toInstant()),
                process);
    }

    public static Optional<ModelRevisionRef.DeployedVersion> findLatest(Connection connection, String process) {
        return Jdbc.query(
                        connection, "select VERSION_ from ACT_RE_PROCDEF where KEY_ = ?", row -> row.getInt(1), process)
                .stream()
                .max(Integer::compare)
                .map(version -> new ModelRevisionRef.DeployedVersion(process, version));
    }

    /** Returns the deployment id of a version. */
    public static Optional<String> findDeploymentId(Connection connection, ModelRevisionRef.DeployedVersion version) {
        return Jdbc.query(
                        connection,
                        "select DEPLOYMENT_ID_ from ACT_RE_PROCDEF where KEY_ = ? and VERSION_ = ?",
                        row -> row.getString(1),
                        version.service(),
                        version.version())
                .stream()
                .findFirst();
    }

    /** Returns the keys of the processes that Operaton would deploy from the readable files. */
    public static List<String> processKeys(ModelFiles files) {
        return ModelFile.readAll(files, ".bpmn").flatMap(ModelFile::processKeys).toList();
    }

    /**
     * Returns the keys of definitions that the draft would replace although they were not deployed with its base
     * version. A decision table shared by two services is excluded as long as it is unchanged.
     */
    public List<String> findConflictingKeys(
            Connection connection, Optional<ModelRevisionRef.DeployedVersion> base, ModelFiles draft) {
        Optional<String> baseDeployment = base.flatMap(version -> findDeploymentId(connection, version));
        Predicate<Source> other = source -> !baseDeployment.equals(Optional.of(source.deploymentId()));
        Stream<String> processes = processKeys(draft).stream()
                .filter(key ->
                        findSource(connection, PROCESSES, key).filter(other).isPresent());
        Stream<String> decisions = ModelFile.readAll(draft, ".dmn")
                .flatMap(file -> file.decisionKeys()
                        .filter(key -> findSource(connection, DECISIONS, key)
                                .filter(other)
                                .flatMap(source -> files.text(source.deploymentId(), source.file()))
                                .filter(text -> !text.equals(draft.texts().get(file.name())))
                                .filter(text -> !baseDeployment
                                        .flatMap(id -> files.text(id, file.name()))
                                        .equals(Optional.of(text)))
                                .isPresent()));
        return Stream.concat(processes, decisions).toList();
    }

    /** Returns whether exactly these files were ever deployed together. */
    public boolean wasDeployed(Connection connection, Map<String, byte[]> resources) {
        return Jdbc.query(
                        connection,
                        "select d.ID_ from ACT_RE_DEPLOYMENT d join ACT_GE_BYTEARRAY f on f.DEPLOYMENT_ID_ = d.ID_"
                                + " where f.NAME_ = ? order by d.DEPLOY_TIME_ desc",
                        row -> row.getString(1),
                        resources.keySet().stream().sorted().findFirst().orElse(""))
                .stream()
                .map(files::files)
                .anyMatch(existing -> existing.keySet().equals(resources.keySet())
                        && resources.keySet().stream()
                                .allMatch(name -> Arrays.equals(existing.get(name), resources.get(name))));
    }

    /** Returns whether these files would replace a process or decision that a user, rather than a node, deployed. */
    public boolean replacesUserDeployment(Connection connection, ModelFiles bundled) {
        return Stream.concat(
                        processKeys(bundled).stream().map(key -> findSource(connection, PROCESSES, key)),
                        ModelFile.readAll(bundled, ".dmn")
                                .flatMap(ModelFile::decisionKeys)
                                .map(key -> findSource(connection, DECISIONS, key)))
                .flatMap(Optional::stream)
                .map(source -> new CaseHistoryService(engine).findDeployer(source.deploymentId()))
                .anyMatch(Optional::isPresent);
    }

    private static Optional<Source> findSource(Connection connection, String table, String key) {
        return Jdbc.query(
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
    public int deploy(Actor actor, String service, ModelFiles next) {
        engine.getIdentityService().setAuthenticatedUserId(actor.personId());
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
