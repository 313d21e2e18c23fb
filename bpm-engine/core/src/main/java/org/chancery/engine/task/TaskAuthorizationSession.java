package org.chancery.engine.task;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.operaton.InterventionGuard;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.cases.WorkScope;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;

/** The task authorisation state of one engine command, from any entry point. */
public final class TaskAuthorizationSession implements InterventionGuard {

    private final ShardContext shard;
    private final InstantSource clock;

    /** Cached, so that a substitution cannot expire in the middle of a command. */
    final Map<Actor, ActorAuthority> authorities = new HashMap<>();

    /** By task id, the work scope in which the actor substituted for another person. */
    final Map<String, WorkScope> substitutions = new HashMap<>();

    /** Ids of the executions on whose external task a worker reports. */
    final Set<String> reported = new HashSet<>();

    /** By root process instance, who has completed a department's task in this command. The history lacks them. */
    final Map<String, List<String>> performers = new HashMap<>();

    /** The absent person for whom the actor completed the latest task. */
    Optional<String> represented = Optional.empty();

    /** Present while an approved migration runs. */
    private Optional<String> approvedMigration = Optional.empty();

    private TaskAuthorizationSession(ShardContext shard, InstantSource clock) {
        this.shard = shard;
        this.clock = clock;
    }

    /** To be added to the engine's configuration. */
    public static SessionFactory factory(ShardContext shard, InstantSource clock) {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return InterventionGuard.class;
            }

            @Override
            public Session openSession() {
                return new TaskAuthorizationSession(shard, clock);
            }
        };
    }

    static TaskAuthorizationSession current() {
        return (TaskAuthorizationSession) Context.getCommandContext().getSession(InterventionGuard.class);
    }

    static Connection connection() {
        return CommandTransactionRunner.connection();
    }

    /**
     * Queries the organisation tables from a transaction in any shard.
     *
     * @param connection the connection of that transaction
     */
    public static <T> T queryOrganisation(Connection connection, Function<Connection, T> query) {
        ShardContext shard = current().shard;
        return shard.isMain()
                ? query.apply(connection)
                : shard.replicas().main().read(query);
    }

    /** Returns the absent person's account, if a substitute completed the current command's latest task. */
    public static Optional<Actor> findRepresentedAccount() {
        return current()
                .represented
                .map(person -> queryOrganisation(
                        connection(),
                        main -> new StaffRepository(main)
                                .find(person)
                                .orElseThrow()
                                .account()));
    }

    /** Returns the deployed models of the current command's shard. */
    public static DeploymentResourceCache files() {
        return current().shard.replica().models().files();
    }

    /**
     * Runs an approved migration. Its operator is still excluded from separated steps, but no clerk has to review it.
     *
     * @param released whether it rests on a release, and may therefore have changed what lies behind the case
     */
    public static void runApprovedMigration(boolean released, Runnable migration) {
        TaskAuthorizationSession session = current();
        session.approvedMigration = Optional.of(
                released ? SeparationOfDutiesCheck.RELEASED_MIGRATION : SeparationOfDutiesCheck.EQUIVALENT_MIGRATION);
        try {
            migration.run();
        } finally {
            session.approvedMigration = Optional.empty();
        }
    }

    AccountService accounts() {
        return shard.main().services().service(AccountService.class);
    }

    MandatePolicy mandates() {
        return new MandatePolicy(shard);
    }

    Instant now() {
        return clock.instant();
    }

    @Override
    public void checkIntervention(ExecutionEntity process) {
        new SeparationOfDutiesCheck(process).onIntervention(approvedMigration);
    }

    @Override
    public void checkWorker(ExternalTaskEntity task) {
        ActorContext.current().ifPresent(actor -> WorkerPermissions.of(actor).requireAllowed(task));
        reported.add(task.getExecutionId());
    }

    @Override
    public void flush() {
        // nothing to flush
    }

    @Override
    public void close() {
        // nothing to release
    }
}
