package org.chancery.features.exchange.engine;

import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertificateException;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.identity.ApprovalPolicy;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.Endpoint.Authentication;
import org.chancery.features.exchange.EndpointService;
import org.chancery.features.exchange.HttpTransport;
import org.chancery.features.exchange.WebhookSignatures;

/** Validates endpoints, and records each change with the endpoint's name and fingerprint. */
record DefaultEndpointService(ModuleContext context) implements EndpointService {

    private static final ApprovalPolicy APPROVAL =
            new ApprovalPolicy(List.of(Actor.Role.ADMINISTRATOR), "role-required", "endpoint.same-person");
    private static final int MAX_ENDPOINTS = 200;
    private static final int MAX_URLS = 7;
    private static final int MAX_LINE = 300;
    private static final int MAX_TEXT = 15_000;

    @Override
    public List<Registration> list(Actor actor) {
        return context.transactions().run(connection -> new EndpointRepository(connection).findAll());
    }

    @Override
    public void propose(Actor actor, Endpoint endpoint) {
        validate(endpoint);
        context.transactions().executeWithRetry(actor, connection -> {
            EndpointRepository endpoints = new EndpointRepository(connection);
            findAccount(endpoints, endpoint);
            if (endpoints.lock(endpoint.name()).isEmpty()) {
                require(endpoints.findAll().size() < MAX_ENDPOINTS, "name", "endpoint.too-many");
                endpoints.insert(endpoint.name());
            }
            endpoints.setProposal(endpoint.name(), Optional.of(endpoint), actor.personId());
            record(connection, "endpoint-proposed", endpoint);
        });
    }

    @Override
    public void approve(Actor actor, String name, String fingerprint) {
        context.transactions().execute(actor, connection -> {
            EndpointRepository endpoints = new EndpointRepository(connection);
            Registration registration = endpoints.lock(name).orElseThrow(DefaultEndpointService::changed);
            Endpoint proposed = registration
                    .proposed()
                    .filter(found -> found.fingerprint().equals(fingerprint))
                    .orElseThrow(DefaultEndpointService::changed);
            APPROVAL.requireSecondPerson(actor, registration.proposer());
            endpoints.activate(proposed, findAccount(endpoints, proposed));
            endpoints.setProposal(name, Optional.empty(), "");
            record(connection, "endpoint-approved", proposed);
        });
    }

    @Override
    public void decline(Actor actor, String name) {
        context.transactions().execute(actor, connection -> {
            EndpointRepository endpoints = new EndpointRepository(connection);
            Registration registration = endpoints.lock(name).orElseThrow(DefaultEndpointService::changed);
            record(
                    connection,
                    "endpoint-declined",
                    registration.proposed().orElseThrow(DefaultEndpointService::changed));
            if (registration.active().isPresent()) {
                endpoints.setProposal(name, Optional.empty(), "");
            } else {
                endpoints.delete(name);
            }
        });
    }

    @Override
    public void remove(Actor actor, String name) {
        context.transactions().execute(actor, connection -> {
            EndpointRepository endpoints = new EndpointRepository(connection);
            record(
                    connection,
                    "endpoint-removed",
                    endpoints.lock(name).flatMap(Registration::active).orElseThrow(DefaultEndpointService::changed));
            endpoints.delete(name);
        });
    }

    private void record(Connection connection, String type, Endpoint endpoint) {
        CaseEventRecorder.annotate(
                connection,
                new BusinessTransition(type, context.clock().instant())
                        .with("endpoint", endpoint.name())
                        .with("fingerprint", endpoint.fingerprint()));
    }

    /** Returns the person id of the endpoint's account, so that a later account with the same name gains nothing. */
    private String findAccount(EndpointRepository endpoints, Endpoint endpoint) {
        if (endpoint.account().isEmpty()) {
            return "";
        }
        return context.shard()
                .main()
                .services()
                .service(AccountService.class)
                .findByUsername(endpoint.account())
                .filter(account -> account.access().isWorker())
                .filter(account -> account.access().organisation().equals(Endpoint.DEPARTMENT))
                .map(UserAccount::personId)
                .filter(person -> endpoints
                        .findByAccount(person)
                        .map(other -> other.name().equals(endpoint.name()))
                        .orElse(true))
                .orElseThrow(() -> new InvalidInput("account", "endpoint.account", Map.of()));
    }

    private static void validate(Endpoint endpoint) {
        Authentication method = endpoint.authentication();
        require(
                endpoint.name().matches(TemplateProperties.CODE)
                        && !endpoint.name().equals(Endpoint.DEPARTMENT),
                "name",
                "endpoint.name");
        require(!endpoint.urls().isEmpty() || !endpoint.account().isEmpty(), "urls", "endpoint.unused");
        require(
                endpoint.urls().size() <= MAX_URLS
                        && endpoint.urls().stream().allMatch(url -> isAllowed(url) && !url.endsWith("/")),
                "urls",
                "endpoint.url");
        require(
                method != Authentication.MUTUAL_TLS
                        || endpoint.urls().stream().allMatch(url -> url.startsWith("https:")),
                "urls",
                "endpoint.url");
        boolean needsClient = method == Authentication.BASIC || method == Authentication.OAUTH2;
        require(endpoint.client().matches(needsClient ? "[^\\p{C}:]{1,300}" : ""), "client", "endpoint.client");
        require(
                method == Authentication.OAUTH2
                        ? isAllowed(endpoint.tokenUrl())
                        : endpoint.tokenUrl().isEmpty(),
                "tokenUrl",
                "endpoint.token-url");
        require(endpoint.scope().matches("[ -~]{0,300}"), "scope", "field.pattern");
        require(endpoint.account().length() <= MAX_LINE, "account", "endpoint.account");
        require(
                endpoint.certificates().isEmpty() || isCertificateList(endpoint.certificates()),
                "certificates",
                "endpoint.certificates");
        require(
                endpoint.publicKey().isEmpty()
                        || WebhookSignatures.parseKey(endpoint.publicKey()).isPresent(),
                "publicKey",
                "endpoint.public-key");
        require(
                !endpoint.hasLedger()
                        || endpoint.policy().length() <= MAX_TEXT
                                && ExchangeReceipts.parsePolicy(endpoint.policy())
                                        .isPresent(),
                "policy",
                "endpoint.policy");
    }

    /** Plain HTTP would expose personal data, unless it stays on this machine. A URL must not carry a secret. */
    private static boolean isAllowed(String url) {
        try {
            URI uri = new URI(url);
            return url.length() <= MAX_LINE
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535
                    && Stream.of(uri.getUserInfo(), uri.getQuery(), uri.getFragment())
                            .allMatch(Objects::isNull)
                    && ("https".equals(uri.getScheme())
                            || "http".equals(uri.getScheme())
                                    && uri.getHost().matches("localhost|127\\.0\\.0\\.1|\\[::1]"));
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    private static boolean isCertificateList(String pem) {
        try {
            return pem.length() <= MAX_TEXT
                    && !pem.contains("PRIVATE KEY")
                    && !HttpTransport.parseCertificates(pem).isEmpty();
        } catch (CertificateException malformed) {
            return false;
        }
    }

    private static void require(boolean valid, String field, String code) {
        if (!valid) {
            throw new InvalidInput(field, code, Map.of());
        }
    }

    private static EngineException changed() {
        return new EngineException.AlreadyDone("endpoint.changed", Map.of());
    }
}
