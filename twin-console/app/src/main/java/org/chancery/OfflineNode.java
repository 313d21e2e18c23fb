package org.chancery;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.DataDirectoryMode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** A node's settings and ledger without its engine and console, for maintenance commands. */
public final class OfflineNode implements AutoCloseable {

    @EnableConfigurationProperties(ChanceryProperties.class)
    static class PropertiesConfiguration {}

    private final ConfigurableApplicationContext context;

    /** Loads the settings from the same sources as a running node, with overrides as {@code --name=value}. */
    public OfflineNode(String... arguments) {
        context = new SpringApplicationBuilder(PropertiesConfiguration.class)
                .web(WebApplicationType.NONE)
                .run(arguments);
    }

    public ChanceryProperties properties() {
        return context.getBean(ChanceryProperties.class);
    }

    /** Returns all settings, including those outside {@link ChanceryProperties}. */
    public Environment environment() {
        return context.getEnvironment();
    }

    public LedgerNodeConfig ledgerConfig() {
        return NodeConfiguration.ledgerNodeConfig(properties().data(), properties());
    }

    /** Unlocks the keystores of a directory that may be new, and so has no mode yet. */
    public void unlockKeystores(Path directory) {
        Environment environment = context.getEnvironment();
        boolean production = environment.getActiveProfiles().length > 0
                && DataDirectoryMode.of(environment) == DataDirectoryMode.PRODUCTION;
        properties().keystore().unlock(directory, production || DataDirectoryMode.isProduction(directory));
    }

    public boolean hasLedger() {
        return Files.isDirectory(properties().data()) && LedgerNode.isInitialized(ledgerConfig());
    }

    public boolean isLogOnly() {
        return LogOnlyConfiguration.appliesTo(properties());
    }

    /** Returns the last day for which deadlines can be computed. */
    public static LocalDate lastCalendarDay(ChanceryProperties properties) {
        return NodeConfiguration.calendar(properties).lastDay();
    }

    /** Starts the node's voters. The caller closes the result. */
    public LedgerNode startLedger(DataDirectory directory) {
        return NodeConfiguration.start(directory, properties());
    }

    @Override
    public void close() {
        context.close();
    }
}
