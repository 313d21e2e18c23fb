package org.chancery.features.attestations.engine;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.features.attestations.token.StatusList;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches other issuers' status lists, and keeps the newest copy of each in the ledger. While an issuer is down, its copy
 * answers, as of its own time, until it expires. Thread-safe.
 */
final class ForeignStatusLists {

    private static final Logger LOG = LoggerFactory.getLogger(ForeignStatusLists.class);

    private static final Duration REFRESH_INTERVAL = Duration.ofHours(1);

    /** A copy whose statuses have not changed is replaced only when it is this old. */
    private static final Duration MAX_COPY_AGE = Duration.ofHours(12);

    /** A list that has not answered for this long is no longer asked for. */
    private static final Duration MAX_IDLE_TIME = Duration.ofDays(90);

    private static final int MAX_COPIES = 500;

    private final AttestationContext context;
    private final Function<String, Optional<String>> fetcher;

    /** What this node has fetched, by address. */
    private final Cache<String, Copy> fetched =
            Caffeine.newBuilder().maximumSize(MAX_COPIES).build();

    private final Set<String> unsaved = ConcurrentHashMap.newKeySet();
    private volatile Instant nextRefresh = Instant.MIN;

    /** Created on first use, because a sandbox must start no threads. */
    private static final class Client {
        static final BoundedHttpClient INSTANCE = new BoundedHttpClient(Duration.ofSeconds(5));
    }

    private record Copy(String uri, String issuer, String token) {}

    /** @param fetcher returns the token at an address, or empty if there is no answer */
    ForeignStatusLists(AttestationContext context, Function<String, Optional<String>> fetcher) {
        this.context = context;
        this.fetcher = fetcher;
    }

    static Optional<String> download(String uri) {
        // Browsers resolve every name below localhost to this machine (RFC 6761, section 6.3). Java does not.
        String resolvable = uri.replaceFirst("^http://[a-z0-9-]+\\.localhost(?=:\\d+/)", "http://localhost");
        try {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(resolvable)).header("Accept", "application/" + StatusList.TYPE);
            return Optional.of(new String(
                            Client.INSTANCE.send(request, StatusList.MAX_LENGTH).body(), StandardCharsets.UTF_8)
                    .strip());
        } catch (IOException | IllegalArgumentException e) {
            LOG.info("No status list from {}: {}", uri, e.getMessage());
            return Optional.empty();
        }
    }

    /** Asks the issuer, and then returns {@link #findKnown}. An older list than the known one is ignored. Never within a transaction. */
    Optional<StatusList> fetch(TrustedIssuer issuer, String uri) {
        fetcher.apply(uri)
                .ifPresent(token -> StatusList.verify(token, issuer, uri, context.now())
                        .filter(list -> findKnown(issuer, uri)
                                .filter(known -> known.asOf().isAfter(list.asOf()))
                                .isEmpty())
                        .ifPresent(list -> {
                            fetched.put(uri, new Copy(uri, issuer.url(), token));
                            unsaved.add(uri);
                        }));
        return findKnown(issuer, uri);
    }

    Optional<StatusList> findKnown(TrustedIssuer issuer, String uri) {
        return Stream.concat(Stream.ofNullable(fetched.getIfPresent(uri)), findStored(uri).stream())
                .flatMap(copy -> StatusList.verify(copy.token(), issuer, uri, context.now()).stream())
                .reduce((ours, stored) -> stored.asOf().isAfter(ours.asOf()) ? stored : ours);
    }

    List<String> listTokens() {
        return query("order by URI_").stream().map(Copy::token).toList();
    }

    /** Stores what has been fetched, and fetches all lists again once an hour. */
    void refresh() {
        if (!context.now().isBefore(nextRefresh)) {
            nextRefresh = context.now().plus(REFRESH_INTERVAL);
            query("").stream()
                    .filter(copy -> Jwt.parse(copy.token(), StatusList.TYPE)
                            .issuedAt()
                            .plus(MAX_IDLE_TIME)
                            .isBefore(context.now()))
                    .forEach(copy -> context.run(connection ->
                            Jdbc.update(connection, "delete from CH_STATUS_COPY where URI_ = ?", copy.uri())));
            List<Copy> copies = query("");
            Runnable fetchAll = () -> copies.forEach(copy ->
                    context.registers().findRegistered(copy.issuer()).ifPresent(issuer -> fetch(issuer, copy.uri())));
            if (context.module().isSandbox()) {
                fetchAll.run();
            } else if (!copies.isEmpty()) {
                DaemonThreads.named("status-lists").start(fetchAll);
            }
        }
        saveFetched();
    }

    synchronized void saveFetched() {
        for (String uri : List.copyOf(unsaved)) {
            unsaved.remove(uri); // after a failure, the next fetch adds it again
            Optional.ofNullable(fetched.getIfPresent(uri)).ifPresent(this::save);
        }
    }

    private void save(Copy copy) {
        Optional<Copy> stored = findStored(copy.uri());
        context.run(connection -> {
            if (stored.isEmpty() && Jdbc.number(connection, "select count(*) from CH_STATUS_COPY") < MAX_COPIES) {
                return Jdbc.update(
                        connection,
                        "insert into CH_STATUS_COPY (URI_, ISSUER_, TOKEN_) values (?, ?, ?)",
                        copy.uri(),
                        copy.issuer(),
                        copy.token());
            }
            return stored.filter(old -> isWorthReplacing(old, copy)).isPresent()
                    ? Jdbc.update(
                            connection, "update CH_STATUS_COPY set TOKEN_ = ? where URI_ = ?", copy.token(), copy.uri())
                    : 0;
        });
    }

    private static boolean isWorthReplacing(Copy stored, Copy newer) {
        Jwt before = Jwt.parse(stored.token(), StatusList.TYPE);
        Jwt after = Jwt.parse(newer.token(), StatusList.TYPE);
        return !before.claims().path("status_list").equals(after.claims().path("status_list"))
                || before.issuedAt().plus(MAX_COPY_AGE).isBefore(after.issuedAt());
    }

    private Optional<Copy> findStored(String uri) {
        return query("where URI_ = ?", uri).stream().findFirst();
    }

    private List<Copy> query(String condition, Object... values) {
        return context.run(connection -> Jdbc.query(
                connection,
                "select URI_, ISSUER_, TOKEN_ from CH_STATUS_COPY " + condition,
                row -> new Copy(row.getString(1), row.getString(2), row.getString(3)),
                values));
    }
}
