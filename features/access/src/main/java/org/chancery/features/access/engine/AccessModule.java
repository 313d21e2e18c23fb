package org.chancery.features.access.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.model.DeploymentExtension.Pack;
import org.chancery.engine.spi.module.AccessLogTable;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.features.access.ConsentService;
import org.chancery.features.access.LogErasureService;
import org.chancery.features.access.TrackerService;
import org.chancery.features.access.VaultService;
import org.chancery.ledger.Violation;

/** Connects access policies, logs, consents and vaults to the engine. */
public final class AccessModule
        implements ServiceExtension, DeploymentExtension, TemplateExtension, ScenarioExtension, RowRuleExtension {

    @Override
    public String id() {
        return "access";
    }

    @Override
    public Set<String> requiredFeatures() {
        return Set.of("registers");
    }

    @Override
    public void register(ModuleContext c) {
        AccessContext context = new AccessContext(c);
        AccessLogWriter writer = new AccessLogWriter(context);
        c.services().register(AccessLogService.class, new DefaultAccessLogService(context));
        c.services().register(TrackerService.class, new DefaultTrackerService(context));
        DefaultConsentService consents = new DefaultConsentService(context);
        c.services().register(ConsentService.class, consents);
        c.services().register(VaultService.class, new DefaultVaultService(context, consents));
        c.services().register(LogErasureService.class, new DefaultLogErasureService(context));
        c.shard().disclosures().install(id(), () -> new AccessSession(context, writer));
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(AccessPolicy.SUFFIX);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        return new PolicyDeployer(pack).check();
    }

    @Override
    public void onDeployed(Connection connection, Pack pack) {
        new PolicyDeployer(pack).deploy(connection);
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(CheckIdentityTask.TEMPLATE, DeliverToVaultTask.TEMPLATE);
    }

    @Override
    public List<Sentence> sentences() {
        return Stream.concat(AccessSentences.ALL.stream(), VaultSentences.ALL.stream())
                .toList();
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.access.messages");
    }

    /** A step's event has entries only if the step has found someone's data. */
    @Override
    public Set<String> witnessOnlyEvents() {
        return Set.of("access-recorded");
    }

    /** The last entry of each log stays, because the next one continues its numbering. */
    @Override
    public List<AccessLogTable> accessLogTables() {
        return List.of(new AccessLogTable(
                "CH_ACCESS_ENTRY",
                "exists (select 1 from CH_ACCESS_ENTRY later"
                        + " where later.LOG_ = CH_ACCESS_ENTRY.LOG_ and later.NUMBER_ > CH_ACCESS_ENTRY.NUMBER_)"));
    }

    /** An access log has no gaps. The officers approve a policy's file, so its row must be for the register or service that the file names. */
    @Override
    public void checkRows(RecordedRows record) throws InvalidRecordException {
        for (RowChange entry : record.changes("CH_ACCESS_ENTRY")) {
            long number = entry.row().number("NUMBER_");
            InvalidRecordException.require(
                    !entry.isInsert()
                            || number == 1
                            || record.find("CH_ACCESS_ENTRY", entry.row().text("LOG_"), number - 1)
                                    .after()
                                    .filter(_ -> number > 1)
                                    .isPresent(),
                    Violation.Rule.ROWS,
                    "it skips a number of an access log");
        }
        for (RowChange change : record.changes("CH_ACCESS_POLICY")) {
            AccessPolicy policy =
                    AccessPolicy.parse(change.row().text("FILE_"), change.row().text("DMN_"));
            InvalidRecordException.require(
                    change.row().text("TARGET_").equals(AccessPolicy.target(policy.register(), policy.service())),
                    Violation.Rule.ROWS,
                    "it applies a policy to something else");
        }
    }
}
