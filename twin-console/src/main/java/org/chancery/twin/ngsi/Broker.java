package org.chancery.twin.ngsi;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Members;
import org.chancery.twin.Entity;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.Ngsi;
import org.chancery.twin.ngsi.Problem.Kind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The NGSI-LD context broker. Routes each path and method to an operation (6.2). */
public final class Broker implements Ngsi, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Broker.class);
    private static final int MOST_AT_ONCE = 32;

    /** The member that runs the engine when all members share one process. */
    private static final String ALONE = "voter-1";

    /** The first path segments of the standard's unsupported operations. */
    private static final Set<String> NOT_OFFERED =
            Set.of("temporal", "csourceRegistrations", "csourceSubscriptions", "entityMaps", "snapshots", "info");

    private static final Set<String> FIXED = Set.of("entityOperations", "temporal");

    private final Function<Actor, Mirror> mirrors;
    private final Courier courier;
    private final Notifier notifier;
    private final Optional<Relay> relay;
    private final Semaphore places = new Semaphore(MOST_AT_ONCE);

    /** By path, with {@code *} for an id or a name; then by method. */
    private final Map<String, SortedMap<String, Function<Call, Response>>> operations = new HashMap<>();

    /**
     * @param mirrors see {@link org.chancery.twin.Twin#mirror}
     * @param shapes see {@link org.chancery.twin.Graph#violations}
     * @param members empty unless this node is part of a cluster
     */
    public Broker(
            Journal journal,
            Function<Actor, Mirror> mirrors,
            Function<Entity, List<String>> shapes,
            Optional<Members> members,
            Audience audience,
            Clock clock) {
        this.mirrors = mirrors;
        Scribe scribe = new Scribe(journal, shapes, members.map(Members::self).orElse(ALONE), clock);
        courier = new Courier(audience);
        notifier = new Notifier(journal, mirrors.apply(ControlRoom.TWIN), scribe, courier, clock);
        reading();
        writing(new Provision(scribe), new Batches(scribe));
        keeping(new Subscriptions(scribe, notifier, audience.hosts(), clock), new Contexts(scribe));
        relay = members.map(others -> new Relay(others, journal, this::here));
    }

    private void reading() {
        on("GET", "entities", Consumption::query);
        on("GET", "entities/*", Consumption::retrieve);
        on("POST", "entityOperations/query", Consumption::queryByBody);
        on("GET", "temporal/entities", Temporal::query);
        on("GET", "temporal/entities/*", Temporal::retrieve);
        on("POST", "temporal/entityOperations/query", Temporal::queryByBody);
        on("GET", "types", Discovery::types);
        on("GET", "types/*", Discovery::type);
        on("GET", "attributes", Discovery::attributes);
        on("GET", "attributes/*", Discovery::attribute);
    }

    private void writing(Provision one, Batches many) {
        on("POST", "entities", one::create);
        on("PUT", "entities/*", one::replace);
        on("PATCH", "entities/*", one::merge);
        on("DELETE", "entities/*", one::delete);
        on("POST", "entities/*/attrs", one::append);
        on("PATCH", "entities/*/attrs", one::update);
        on("PATCH", "entities/*/attrs/*", one::patchAttribute);
        on("PUT", "entities/*/attrs/*", one::replaceAttribute);
        on("DELETE", "entities/*/attrs/*", one::deleteAttribute);
        on("POST", "entityOperations/create", many::create);
        on("POST", "entityOperations/upsert", many::upsert);
        on("POST", "entityOperations/update", many::update);
        on("POST", "entityOperations/merge", many::merge);
        on("POST", "entityOperations/delete", many::delete);
    }

    private void keeping(Subscriptions subscriptions, Contexts contexts) {
        on("POST", "subscriptions", subscriptions::create);
        on("GET", "subscriptions", subscriptions::query);
        on("GET", "subscriptions/*", subscriptions::retrieve);
        on("PATCH", "subscriptions/*", subscriptions::update);
        on("DELETE", "subscriptions/*", subscriptions::delete);
        on("POST", "jsonldContexts", contexts::add);
        on("GET", "jsonldContexts", contexts::list);
        on("GET", "jsonldContexts/*", contexts::serve);
        on("DELETE", "jsonldContexts/*", contexts::delete);
    }

    private void on(String method, String path, Function<Call, Response> operation) {
        operations.computeIfAbsent(path, any -> new TreeMap<>()).put(method, operation);
    }

    /** Lists the routes as {@code METHOD path}. */
    List<String> operations() {
        return operations.entrySet().stream()
                .flatMap(path -> path.getValue().keySet().stream().map(method -> method + " " + path.getKey()))
                .toList();
    }

    @Override
    public Response answer(Actor actor, Request request) {
        Errand errand = new Errand(UUID.randomUUID().toString(), actor, request);
        return here(errand)
                .or(() -> relay.flatMap(toTheLeader -> toTheLeader.take(errand)))
                .orElseGet(() -> Scribe.notLeading().response());
    }

    /** Handles a request on this node. Returns empty for a write if this node is not the leader. */
    private Optional<Response> here(Errand errand) {
        if (!places.tryAcquire()) {
            return Optional.of(Kind.UNAVAILABLE
                    .because("Too many concurrent requests. Nothing was changed. Try again.")
                    .response());
        }
        try {
            return Optional.of(answer(new Call(errand, mirrors.apply(errand.actor()))));
        } catch (Problem problem) {
            return problem.is(Kind.NOT_LEADING) ? Optional.empty() : Optional.of(problem.response());
        } catch (RuntimeException e) {
            return Optional.of(problem(e).response());
        } finally {
            places.release();
        }
    }

    private Response answer(Call call) {
        List<String> segments = call.segments();
        String first = segments.isEmpty() ? "" : segments.getFirst();
        String path = IntStream.range(0, segments.size())
                .mapToObj(i -> isOpen(segments, i) ? "*" : segments.get(i))
                .collect(Collectors.joining("/"));
        SortedMap<String, Function<Call, Response>> methods = operations.getOrDefault(path, new TreeMap<>());
        if (methods.containsKey(call.method())) {
            return methods.get(call.method()).apply(call);
        }
        if (NOT_OFFERED.contains(first)
                || path.equals("entities") && call.method().equals("DELETE")) {
            throw Problem.unsupported("This operation");
        }
        if (path.equals("entities") && operations.get("entities/*").containsKey(call.method())) {
            throw Problem.bad("The URL is missing an entity id.");
        }
        if (methods.isEmpty()) {
            throw Problem.notFound("such endpoint");
        }
        Response refusal = Kind.METHOD
                .because("This endpoint allows " + methods.keySet() + ".")
                .response();
        Map<String, String> headers = new HashMap<>(refusal.headers());
        headers.put("Allow", String.join(", ", methods.keySet()));
        return new Response(refusal.status(), headers, refusal.body());
    }

    /** Returns whether this path segment is an id or a name. */
    private static boolean isOpen(List<String> segments, int place) {
        return FIXED.contains(segments.getFirst())
                ? place == 2 && segments.get(1).equals("entities")
                : place % 2 == 1;
    }

    private static Problem problem(RuntimeException cause) {
        return switch (cause) {
            case EngineException.NotPermitted e ->
                Kind.FORBIDDEN.because("Only city operators, analysts, auditors and administrators have access.");
            case EngineException.NoQuorum e ->
                Kind.UNAVAILABLE.because("This node does not lead a quorum now. Nothing was changed. Try again.");
            case EngineException.NotCurrent e ->
                Kind.UNAVAILABLE.because("This node is catching up. Nothing was changed. Try again.");
            case EngineException.DiskFull e ->
                Kind.UNAVAILABLE.because("The disk is nearly full. Nothing was changed. Contact an administrator.");
            case EngineException.UnknownOutcome e ->
                Kind.UNKNOWN_OUTCOME.because("The outcome is unknown. Check the current state before you retry.");
            default -> {
                LOG.error("An NGSI-LD request failed", cause);
                yield Kind.INTERNAL.because("An internal error occurred. See this node's log for details.");
            }
        };
    }

    @Override
    public Authorship authorship(Actor actor, String entity) {
        Mirror mirror = mirrors.apply(actor);
        return new Authorship(Authors.last(mirror, entity), Authors.last(mirror, Authors.ofWiring(entity)));
    }

    @Override
    public Optional<String> context(String name) {
        return Vocabulary.context(name).map(terms -> Json.write(Map.of("@context", terms)));
    }

    @Override
    public void close() throws Exception {
        try (courier) {
            notifier.close();
        }
    }
}
