package org.chancery.engine.trial;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.h2.H2Folder;
import org.chancery.engine.replay.SchemaScripts;

/**
 * Provides databases for a test run: H2, or PostgreSQL if the system property {@code chancery.database} is
 * {@code postgresql}. All tests in the JVM share one server, which runs without fsync and stops with the JVM.
 *
 * <p>Tests whose outcome may depend on the database have the tag {@code database} and run once on each.
 */
public final class TrialDatabase {

    /** True if this run uses PostgreSQL. */
    public static final boolean POSTGRES = "postgresql".equals(System.getProperty("chancery.database"));

    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final Map<Path, EngineConfig.Database> BY_FOLDER = new ConcurrentHashMap<>();

    private TrialDatabase() {}

    /**
     * Returns the database of the node in this directory, the same one on each call. On PostgreSQL it starts as a copy
     * of the schema template. On H2, where creating the schema is cheap, it starts empty.
     */
    public static EngineConfig.Database in(Path folder) {
        return POSTGRES
                ? BY_FOLDER.computeIfAbsent(folder.toAbsolutePath(), path -> withSchema())
                : new EngineConfig.Database.H2(folder);
    }

    /** Like {@link #in}, but the database starts without tables on both products. For tests of the first start. */
    public static EngineConfig.Database emptyIn(Path folder) {
        return POSTGRES ? onServer(folder) : new EngineConfig.Database.H2(folder);
    }

    /** Returns the directory's initially empty PostgreSQL database, even in an H2 run. */
    public static EngineConfig.Database onServer(Path folder) {
        return BY_FOLDER.computeIfAbsent(folder.toAbsolutePath(), path -> empty());
    }

    /** Creates a new, empty PostgreSQL database. */
    public static EngineConfig.Database.Postgres empty() {
        return create("trial" + COUNT.incrementAndGet(), "template1");
    }

    /** A new PostgreSQL database with the product's tables and no genesis record, copied from a template. */
    public static EngineConfig.Database.Postgres withSchema() {
        return create("trial" + COUNT.incrementAndGet(), SchemaTemplate.NAME);
    }

    private static EngineConfig.Database.Postgres create(String name, String template) {
        try (Connection connection =
                        DriverManager.getConnection(Server.RUNNING.url("postgres"), PostgresServer.USER, "");
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name + " template " + template);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return new EngineConfig.Database.Postgres(Server.RUNNING.url(name), PostgresServer.USER, "");
    }

    /** Returns the shared server, starting it if needed. A test that kills it must restart it. */
    public static PostgresServer server() {
        return Server.RUNNING;
    }

    /** Opens a direct connection that bypasses the commit gate, as anyone with the password could. */
    public static Connection connect(EngineConfig.Database database) throws SQLException {
        return switch (database) {
            case EngineConfig.Database.Memory none -> throw new SQLException("nobody else reaches it");
            case EngineConfig.Database.H2 h2 ->
                DriverManager.getConnection(new H2Folder(h2.folder()).url() + ";TIME ZONE=UTC", "sa", "");
            case EngineConfig.Database.Postgres pg -> DriverManager.getConnection(pg.url(), pg.user(), pg.password());
        };
    }

    /** The template database, created on first use. */
    private static final class SchemaTemplate {

        private static final String NAME = prepare("schema_template");

        private static String prepare(String name) {
            try (Connection connection = connect(create(name, "template1"))) {
                connection.setAutoCommit(false);
                new SchemaScripts().create(connection);
                return name;
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** The shared server, started on first use. */
    private static final class Server {

        private static final PostgresServer RUNNING = start();

        private static PostgresServer start() {
            try {
                PostgresServer server = PostgresServer.fleeting();
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server)));
                return server;
            } catch (IOException e) {
                throw new IllegalStateException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }

        private static void stop(PostgresServer server) {
            try {
                server.close();
            } catch (IOException e) {
                System.err.println("The tests' PostgreSQL server was not removed: " + e);
            }
        }
    }
}
