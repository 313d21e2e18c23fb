package org.chancery.engine.rest;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.catalina.Wrapper;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.Tomcat;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.servlet.ServletContainer;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.ProcessEngineConfiguration;
import org.operaton.bpm.engine.ProcessEngines;
import org.operaton.bpm.engine.impl.cfg.StandaloneInMemProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.persistence.StrongUuidGenerator;
import org.operaton.bpm.engine.repository.DeploymentBuilder;
import org.operaton.bpm.engine.rest.impl.FetchAndLockContextListener;
import org.operaton.bpm.engine.rest.impl.OperatonRestResources;
import org.operaton.bpm.engine.rest.spi.ProcessEngineProvider;

/** Runs unmodified Operaton and its REST API in a process without this module's production classes. */
public final class PlainOperatonServer implements ProcessEngineProvider {

    /** Name of the file that holds the port once the server is ready. */
    static final String PORT = "port";

    /**
     * @param directory the working directory, whose {@code models} subdirectory is deployed
     * @param excluded the class path entry to exclude
     */
    static Process start(Path directory, Path excluded) throws IOException {
        Path services = Files.createDirectories(directory.resolve("classes/META-INF/services"));
        Files.writeString(services.resolve(ProcessEngineProvider.class.getName()), PlainOperatonServer.class.getName());
        String others = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).toAbsolutePath().equals(excluded))
                .collect(Collectors.joining(File.pathSeparator));
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        directory.resolve("classes") + File.pathSeparator + others,
                        PlainOperatonServer.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    public static void main(String[] arguments) throws Exception {
        if (ClassLoader.getSystemResource("org/chancery/engine/node/EngineNode.class") != null) {
            throw new IllegalStateException("this would not be plain Operaton");
        }
        Path directory = Path.of(arguments[0]);
        DeploymentBuilder deployment = new StandaloneInMemProcessEngineConfiguration()
                .setEnforceHistoryTimeToLive(false)
                .setIdGenerator(new StrongUuidGenerator())
                .setHistory(ProcessEngineConfiguration.HISTORY_FULL)
                .buildProcessEngine()
                .getRepositoryService()
                .createDeployment();
        for (File model : directory.resolve("models").toFile().listFiles()) {
            deployment.addString(model.getName(), Files.readString(model.toPath()));
        }
        deployment.deploy();

        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(directory.toString());
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "localhost");
        StandardContext context = (StandardContext) tomcat.addContext("", directory.toString());
        context.addApplicationLifecycleListener(new FetchAndLockContextListener());
        ResourceConfig resources = new ResourceConfig()
                .registerClasses(OperatonRestResources.getResourceClasses())
                .registerClasses(OperatonRestResources.getConfigurationClasses());
        Wrapper servlet = Tomcat.addServlet(context, "rest", new ServletContainer(resources));
        servlet.setAsyncSupported(true);
        servlet.addMapping("/engine-rest/*");
        tomcat.start();
        Path portFile = Files.writeString(
                directory.resolve("told"), String.valueOf(tomcat.getConnector().getLocalPort()));
        Files.move(portFile, directory.resolve(PORT));
        System.in.read(); // blocks until the test process exits, for any reason
        System.exit(0);
    }

    @Override
    public ProcessEngine getDefaultProcessEngine() {
        return ProcessEngines.getDefaultProcessEngine();
    }

    @Override
    public ProcessEngine getProcessEngine(String name) {
        return ProcessEngines.getProcessEngine(name);
    }

    @Override
    public Set<String> getProcessEngineNames() {
        return ProcessEngines.getProcessEngines().keySet();
    }
}
