package org.chancery.features.attestations.engine;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.spi.sql.RequestBatcher;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.engine.CredentialWriteService.NewPresentation;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.CredentialVerifier;
import org.chancery.features.attestations.token.CredentialVerifier.Presentation;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.features.attestations.token.Refusal;
import org.chancery.features.attestations.token.StatusList;
import org.chancery.features.attestations.token.TrustedIssuer;

/** Verifies presentations against the trust register and the status lists. */
record DefaultPresentationService(
        AttestationContext context,
        OwnStatusLists own,
        ForeignStatusLists foreign,
        RequestBatcher<NewPresentation, String> writes)
        implements PresentationService, StoredCredentialService {

    /** A document type's name, or a whole {@code vct}. */
    static final String TYPE = "[A-Za-z][\\w:/.-]{0,199}";

    private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(10);
    private static final int MAX_CLAIMS = 20;

    private record State(String person, String vct, List<String> claims, boolean redirect) {}

    DefaultPresentationService(AttestationContext context, OwnStatusLists own, ForeignStatusLists foreign) {
        this(context, own, foreign, context.newBatcher(CredentialWriteService::store));
    }

    @Override
    public Request request(Actor user, String type, List<String> claims, boolean redirect) {
        if (!type.matches(TYPE)
                || claims.size() > MAX_CLAIMS
                || !claims.stream().allMatch(claim -> claim.matches(TemplateProperties.VARIABLE))) {
            throw new EngineException.InvalidInput("type", "presentation.request", Map.of());
        }
        State state = new State(user.personId(), Credential.toVct(type), claims, redirect);
        return toRequest(context.office().tokens().write(state, REQUEST_LIFETIME), state);
    }

    private Request toRequest(String token, State state) {
        return new Request(
                context.office().url() + (state.redirect() ? "/" + PAGE : PATH),
                state.redirect(),
                token,
                state.vct(),
                state.claims());
    }

    @Override
    public void accept(String token, String text) {
        accept(token, text, state -> !state.redirect());
    }

    @Override
    public void acceptRedirect(Actor user, String token, String text) {
        accept(token, text, state -> state.redirect() && state.person().equals(user.personId()));
    }

    private void accept(String token, String text, Predicate<State> isExpected) {
        State state = context.office()
                .tokens()
                .read(token, State.class)
                .orElseThrow(() -> new EngineException.NotPermitted("presentation.expired", Map.of()));
        if (!isExpected.test(state)) {
            throw new EngineException.NotPermitted("presentation.other-user", Map.of());
        }
        Request request = toRequest(token, state);
        String attempt = CommandIdContext.nextOrRandom().toString(); // the same if the next leader repeats the command
        Optional<String> earlier =
                context.run(connection -> presentations(connection).findAttempt(request.nonce()));
        if (earlier.isPresent()) { // before any issuer is called
            Refusal.REPLAYED.unless(earlier.get().equals(attempt));
            return;
        }
        Presentation verified =
                verifier(foreign::fetch).verify(text, state.vct(), request.clientId(), request.nonce(), context.now());
        Refusal.INCOMPLETE.unless(verified.claims().keySet().containsAll(state.claims()));
        verified.claims().keySet().retainAll(state.claims()); // keeps nothing that was not asked for
        String content =
                new EncryptedColumn(context.module().keys()).write(request.nonce(), List.of(state.person()), verified);
        String refusal =
                writes.submit(new NewPresentation(attempt, request.nonce(), state.person(), state.vct(), content));
        if (!refusal.isEmpty()) {
            throw new EngineException.NotPermitted(refusal, Map.of());
        }
        foreign.saveFetched();
    }

    private CredentialVerifier verifier(BiFunction<TrustedIssuer, String, Optional<StatusList>> foreignLists) {
        String prefix = context.office().url() + CredentialService.STATUS_PATH;
        return new CredentialVerifier(
                context.registers()::findIssuer,
                (issuer, uri, index) -> uri.matches(Pattern.quote(prefix) + "\\d{1,9}")
                        ? own.findOne(Integer.parseInt(uri.substring(prefix.length())), index)
                        : foreignLists.apply(issuer, uri));
    }

    private PresentationRepository presentations(Connection connection) {
        return new PresentationRepository(connection, context.module().keys());
    }

    @Override
    public Optional<Presented> findUnused(Actor user, String type) {
        return context.run(connection ->
                        presentations(connection).findUnused(user.personId(), Credential.toVct(type), context.now()))
                .map(PresentationRepository.Row::content)
                .flatMap(found -> context.registers()
                        .findIssuer(found.jwt().text("iss"))
                        .map(issuer -> new Presented(issuer.name(), found.claims())));
    }

    @Override
    public Status check(String token) {
        Jwt jwt = new Presentation(token, Map.of()).jwt();
        Optional<TrustedIssuer> issuer = context.registers().findIssuer(jwt.text("iss"));
        String name = issuer.map(TrustedIssuer::name).orElse("");
        CredentialVerifier verifier = verifier(foreign::findKnown);
        try {
            return new Status(
                    Status.VALID, name, verifier.requireValid(jwt, verifier.requireIssuer(jwt), context.now()));
        } catch (EngineException.NotPermitted refusal) {
            if (!refusal.code().startsWith(Refusal.PREFIX)) {
                throw refusal;
            }
            return new Status(refusal.code().substring(Refusal.PREFIX.length()), name, context.now());
        }
    }

    @Override
    public List<TrustedIssuer> listIssuers() {
        return context.registers().listIssuers();
    }

    @Override
    public List<String> listStatusCopies() {
        return foreign.listTokens();
    }

    void deleteExpired() {
        context.run(connection -> presentations(connection).deleteExpired(context.now()));
    }
}
