package org.chancery.console.api;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.console.shell.ShardUrls;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.TiledLogResources;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the log's public resources. {@code ?shard=NAME} selects the shard for status and witness statements. */
@RestController
@AnonymousAllowed
class PublicLogController {

    private static final MediaType TEXT = MediaType.parseMediaType("text/plain;charset=UTF-8");

    /** Matches gzip as a whole token, unless a weight of zero excludes it. */
    private static final Pattern GZIP =
            Pattern.compile("(?i)(?:^|,)\\s*gzip\\s*(?:,|$|;\\s*q=(?!0(?:\\.0*)?\\s*(?:,|$)))");

    private final Engine engine;
    private final ShardRegistry shards;
    private final TiledLogResources files;
    private final LogKeyFile keys;
    private final Path keyFile;

    PublicLogController(Engine engine, ShardRegistry shards, LogKeyFile keyFile) {
        this.engine = engine;
        this.shards = shards;
        this.files =
                new TiledLogResources(engine.ledger(), () -> engine.ledger().publishedCheckpoint());
        this.keys = keyFile;
        this.keyFile = keyFile.path();
    }

    /** Serves the C2SP tlog-tiles resources, compressed if the client accepts gzip. */
    @GetMapping({"/checkpoint", "/tile/**"})
    ResponseEntity<byte[]> file(HttpServletRequest request) {
        return files.get(request.getServletPath())
                .map(resource -> toResponse(resource, request.getHeader(HttpHeaders.ACCEPT_ENCODING)))
                .orElseGet(() -> ResponseEntity.notFound().build());
    }

    static ResponseEntity<byte[]> toResponse(TiledLogResources.Resource resource, String acceptEncoding) {
        boolean compressed = resource.compressible()
                && acceptEncoding != null
                && GZIP.matcher(acceptEncoding).find();
        ResponseEntity.BodyBuilder response = ResponseEntity.ok()
                .contentType(MediaType.parseMediaType(resource.contentType()))
                .header(HttpHeaders.CACHE_CONTROL, resource.cacheControl());
        if (resource.compressible()) {
            response.header(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
        }
        return compressed
                ? response.header(HttpHeaders.CONTENT_ENCODING, "gzip").body(gzip(resource.body()))
                : response.body(resource.body());
    }

    private static byte[] gzip(byte[] plain) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(plain);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }

    /** Returns the log's verifier key as one line in C2SP signed-note format. */
    @GetMapping("/log.vkey")
    ResponseEntity<String> key() throws IOException {
        try {
            return ResponseEntity.ok().contentType(TEXT).body(Files.readString(keyFile));
        } catch (NoSuchFileException none) {
            return ResponseEntity.notFound().build();
        }
    }

    /**
     * Returns the immutable BPMN or DMN file with this hash, so that anyone can check a case against its model. Shards
     * share the main ledger's models, but a witness requests them relative to the log it follows.
     */
    @GetMapping({"/models/{sha256:[A-Za-z0-9_-]{43}}", "/ledgers/*/models/{sha256:[A-Za-z0-9_-]{43}}"})
    ResponseEntity<byte[]> model(@PathVariable String sha256) {
        return engine.models()
                .findPublicByHash(sha256)
                .map(file -> ResponseEntity.ok()
                        .contentType(MediaType.APPLICATION_OCTET_STREAM)
                        .header("X-Content-Type-Options", "nosniff")
                        .cacheControl(CacheControl.maxAge(Duration.ofDays(365))
                                .cachePublic()
                                .immutable())
                        .body(file))
                .orElseGet(() -> ResponseEntity.notFound().build());
    }

    /** Returns each witness's latest conformance statement for this log. */
    @Operation(summary = "Lists the latest conformance statement of each witness")
    @GetMapping("/api/ledger/lawfulness")
    List<Statement> conformance(@RequestParam(defaultValue = ShardRegistry.MAIN) String shard) {
        return statements(shard)
                .map(said -> toStatement(said, new ShardUrls(shard)))
                .toList();
    }

    /** Returns a statement by signing key id, in the format of {@code org.chancery.audit.attestation.ConformanceStatementNote}. */
    @GetMapping("/lawfulness/{keyId:[0-9a-f]{8}}")
    ResponseEntity<String> statement(
            @PathVariable String keyId, @RequestParam(defaultValue = ShardRegistry.MAIN) String shard) {
        return textResponse(
                statements(shard).filter(said -> said.keyId().equals(keyId)).map(ConformanceStatement::note));
    }

    /** Returns the list of findings with this SHA-256, if it belongs to a current statement. */
    @GetMapping("/lawfulness/{sha256:[0-9a-f]{64}}")
    ResponseEntity<String> findings(
            @PathVariable String sha256, @RequestParam(defaultValue = ShardRegistry.MAIN) String shard) {
        return textResponse(statements(shard)
                .filter(said -> said.findingsDigest().hex().equals(sha256))
                .map(ConformanceStatement::findingsText));
    }

    private Stream<ConformanceStatement> statements(String shard) {
        return ConformanceService.of(shards.engine(shard).ledger().witnesses()).conformanceStatements().stream();
    }

    private static ResponseEntity<String> textResponse(Stream<String> found) {
        return found.findFirst()
                .map(text -> ResponseEntity.ok()
                        .contentType(TEXT)
                        .cacheControl(CacheControl.noCache())
                        .body(text))
                .orElseGet(() -> ResponseEntity.notFound().build());
    }

    private static Statement toStatement(ConformanceStatement statement, ShardUrls address) {
        long deviations = statement.findings().stream()
                .filter(ConformanceFinding.Deviation.class::isInstance)
                .count();
        long unchecked = statement.findings().stream()
                .filter(ConformanceFinding.Unchecked.class::isInstance)
                .count();
        return new Statement(
                statement.witness(),
                statement.verifierKey(),
                statement.head().size(),
                statement.head().root().base64(),
                statement.at(),
                deviations,
                unchecked,
                address.url("/lawfulness/" + statement.keyId()),
                address.url("/lawfulness/" + statement.findingsDigest().hex()));
    }

    /**
     * @param signer name of the signing key
     * @param size number of entries covered
     * @param root their RFC 6962 root, in base64
     * @param note URL of the signed note
     * @param findings URL of the signed list of findings
     */
    record Statement(
            String signer,
            String verifierKey,
            long size,
            String root,
            Instant at,
            long deviations,
            long notJudged,
            String note,
            String findings) {}

    /**
     * Returns the receipts of all log key changes; there are none while the first key is in use. Responds with 404 if a
     * key was changed but the receipts are missing, so that clients do not assume it is unchanged.
     */
    @GetMapping("/log.keys")
    ResponseEntity<String> keys() {
        return textResponse(keys.history().stream());
    }

    /** Returns the officers who may authorise log key changes; empty until the operator appoints them. */
    @GetMapping("/officers.vkey")
    ResponseEntity<String> officers() throws IOException {
        return ResponseEntity.ok().contentType(TEXT).body(keys.officers());
    }

    /** Returns the peers, tree size and root as known to this node. */
    @Operation(summary = "Returns the leader and whether a quorum is available")
    @GetMapping("/api/ledger/status")
    Status status(@RequestParam(defaultValue = ShardRegistry.MAIN) String shard) {
        Engine shardEngine = shards.all().stream() // anonymous requests must not wait for a shard or query the database
                .filter(one -> one.name().equals(shard))
                .findFirst()
                .orElseThrow(() -> new EngineException.NotFound("shard", shard))
                .engine()
                .orElseThrow(() -> new EngineException.NotCurrent(null));
        LedgerStatus status = shardEngine.ledger().status();
        return new Status(
                status.origin(),
                status.term(),
                status.leader().orElse(""),
                status.quorum(),
                status.subjectKeyQuorum(),
                status.singleMachine(),
                shardEngine.availability().name(),
                shardEngine.integrity().status().isConsistent(),
                status.head().size(),
                status.head().root().base64(),
                status.peers().stream()
                        .map(peer -> new Peer(
                                peer.id(),
                                peer.role().name(),
                                peer.kind(),
                                peer.head().map(head -> head.size()).orElse(-1L),
                                peer.head().map(head -> head.root().base64()).orElse("")))
                        .toList());
    }

    /**
     * @param leader id of the leader, or empty if unknown
     * @param personKeys whether the subject key store also has a quorum
     * @param databaseAgrees whether this node recently compared its rows with the ledger and knows of no differing row
     *     and no node with a different state
     * @param size number of leaves in the log
     * @param root their RFC 6962 root, in base64
     */
    record Status(
            String origin,
            long term,
            String leader,
            boolean quorum,
            boolean personKeys,
            boolean singleMachine,
            String availability,
            boolean databaseAgrees,
            long size,
            String root,
            List<Peer> peers) {}

    /** @param size number of leaves on this peer, or −1 if unknown */
    record Peer(String id, String role, String kind, long size, String root) {}
}
