package org.chancery.features.exchange.engine;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.sql.Connection;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.disclosure.GrantExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.features.exchange.ConnectorService;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.EndpointService;
import org.chancery.features.exchange.ExchangeAuditService;
import org.chancery.features.exchange.OfferService;
import org.chancery.features.exchange.conformance.ExchangeConformance;
import org.chancery.ledger.Violation.Rule;
import tools.jackson.databind.JsonNode;

/** Connects connectors, offers and endpoints to the engine. */
public final class ExchangeModule
        implements ServiceExtension,
                RowRuleExtension,
                DeploymentExtension,
                TemplateExtension,
                ScenarioExtension,
                GrantExtension {

    private static final String DEMO_ROWS = ".rows.json";

    @Override
    public String id() {
        return "exchange";
    }

    @Override
    public Set<String> requiredFeatures() {
        return Set.of("registers");
    }

    @Override
    public void register(ModuleContext c) {
        CallDispatcher dispatcher = new CallDispatcher(c);
        DefaultOfferService offers = new DefaultOfferService(c);
        c.services().register(ConnectorService.class, dispatcher);
        c.services().register(OfferService.class, offers);
        c.services().register(InboundService.class, new DefaultInboundService(c));
        c.services().register(EndpointService.class, new DefaultEndpointService(c));
        c.services().register(ExchangeAuditService.class, new DefaultExchangeAuditService(c));
        c.stopActions().add(dispatcher::close);
        if (c.isSandbox()) {
            SimulatedPeers peers = new SimulatedPeers(offers, new HashMap<>());
            c.services().register(SimulatedPeerService.class, peers);
            c.leaderTasks().add(() -> dispatcher.drain(peers::reply));
        }
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(Connector.SUFFIX, Offer.SUFFIX);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        return new ExchangePackValidator(connection, pack).check();
    }

    @Override
    public List<Finding> checkNewerRules(Connection connection, Pack pack) {
        return new ExchangePackValidator(connection, pack).checkTwoPersonRule();
    }

    @Override
    public void onDeployed(Connection connection, Pack pack) {
        new CatalogueRepository(connection).replace(pack);
    }

    @Override
    public void loadDemoData(EngineServices services, String file, String content) {
        if (file.endsWith(DEMO_ROWS)) {
            services.service(InboundService.class)
                    .loadDemoRows(file.substring(0, file.length() - DEMO_ROWS.length()), content);
        }
    }

    @Override
    public boolean isOffered(Connection main, String register, String purpose) {
        return !new CatalogueRepository(main).findReads(register, purpose).isEmpty();
    }

    @Override
    public Set<String> findGrantedFields(
            Connection main, String register, String purpose, String endpoint, LocalDate day) {
        return new CatalogueRepository(main)
                .findReads(register, purpose).stream()
                        .flatMap(read -> read.offer().findGrantedFields(main, read.process(), endpoint, day).stream())
                        .flatMap(Set::stream)
                        .collect(Collectors.toSet());
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(ConnectorTask.TEMPLATE, FeedTask.TEMPLATE);
    }

    @Override
    public List<Sentence> sentences() {
        return ExchangeSentences.ALL;
    }

    @Override
    public Set<String> caseEventTypes() {
        return new ExchangeConformance().nonFlowTransitions();
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.exchange.messages");
    }

    /** Every organisation calls an endpoint, with its own secret, and believes the answer. So all must approve it. */
    @Override
    public void checkRows(RecordedRows record) throws InvalidRecordException {
        for (RowChange change : record.changes("CH_ENDPOINT")) {
            RowChange.Row row = change.row();
            if (!change.isDelete() && !row.text("PROPOSED_").isEmpty()) {
                JsonCodec.read(row.text("PROPOSED_"), Endpoint.class); // or no node could list the endpoints
            }
            if (change.isInsert() && !(row.text("ACTIVE_") + row.text("ACCOUNT_")).isEmpty()
                    || change.updates("ACTIVE_", "ACCOUNT_")) {
                Endpoint endpoint = JsonCodec.read(row.text("ACTIVE_"), Endpoint.class);
                require(endpoint.name().equals(row.text("NAME_")), Rule.ROWS, "its endpoint has two names");
                record.requireApproved("endpoint " + endpoint.name() + " " + endpoint.fingerprint());
            }
        }
        for (RowChange total : record.changes("CH_FEED_TOTAL")) {
            require(
                    total.isInsert() && ownsOffer(record, total.row().text("FEED_")),
                    Rule.AUTHORITY,
                    "it adds to another organisation's feed");
        }
        for (RowChange exchange : record.changes("CH_EXCHANGE")) {
            RowChange.Row row = exchange.row();
            if (row.text("STATE_").equals("WAITING")) {
                JsonNode call = JsonCodec.parse(row.text("DETAILS_"));
                require(
                        record.find("ACT_RU_EXECUTION", call.path("step").asString("")).after().stream()
                                .map(step -> record.find("ACT_RU_EXECUTION", step.text("PROC_INST_ID_"))
                                        .row())
                                .map(process -> record.find("CH_CASE_SALT", process.text("ROOT_PROC_INST_ID_"))
                                        .row())
                                .allMatch(salt -> salt.text("NUMBER_").equals(row.text("CASE_"))),
                        Rule.ROWS,
                        "its call is for a step of another case");
                require(
                        record.find("ACT_RU_EXECUTION", call.path("step").asString("")).after().stream()
                                .allMatch(step -> !exchange.isInsert() && !exchange.updates("DETAILS_", "STATE_")
                                        || step.text("PROC_DEF_ID_")
                                                .equals(call.path("definitionId")
                                                        .asString(""))),
                        Rule.ROWS,
                        "its call is for a connector of another service");
            }
        }
        for (RowChange policy : record.changes("CH_PEER_POLICY")) {
            RowChange.Row endpoint =
                    record.find("CH_ENDPOINT", policy.row().text("NAME_")).row();
            require(
                    policy.isInsert()
                            && JsonCodec.read(endpoint.text("ACTIVE_"), Endpoint.class)
                                    .policy()
                                    .equals(policy.row().text("POLICY_")),
                    Rule.ROWS,
                    "its peer has another policy");
        }
    }

    /** An offer belongs to the owner of the service whose pack declares it. */
    private static boolean ownsOffer(RecordedRows record, String offer) {
        return record.executor().shared().orElseThrow().members().stream()
                .flatMap(member -> member.services().stream())
                .filter(service -> record.find("CH_EXCHANGE_DECLARATION", offer + Offer.SUFFIX, service)
                        .after()
                        .isPresent())
                .findFirst()
                .map(record.executor()::ownsService)
                .orElse(record.executor().isPortal());
    }
}
