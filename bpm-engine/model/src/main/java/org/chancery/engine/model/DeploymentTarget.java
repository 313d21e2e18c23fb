package org.chancery.engine.model;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;

/** The engine to which files would be deployed, within one transaction. */
public interface DeploymentTarget {

    record DeployedFile(String name, byte[] content) {}

    /** Returns the transaction's connection, for the checks of modules. */
    Connection connection();

    boolean isDeployed(String processKey);

    /** Returns the file with the latest version of each process, by key. */
    Map<String, DeployedFile> findLatestFiles();

    /** Returns the files that were deployed with the latest version of a process, by name. */
    Optional<Map<String, byte[]>> findLatestDeployment(String processKey);

    /** Returns the key of the process that a message starts. */
    Optional<String> findProcessStartedBy(String message);

    /** Returns the groups of all accounts and positions, in alphabetical order. */
    Set<String> findGroups();

    /** Returns the engine's parse errors and any forbidden activity behaviours, without deploying anything. */
    Stream<Finding> parseBpmn(String name, byte[] content);
}
