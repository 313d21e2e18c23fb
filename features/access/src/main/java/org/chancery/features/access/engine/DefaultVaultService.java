package org.chancery.features.access.engine;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.module.SealExtension;
import org.chancery.engine.spi.module.SubjectErasureWorkflow;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.access.VaultService;
import org.chancery.features.access.engine.VaultRepository.StoredItem;
import org.chancery.features.registers.engine.RegisterReader;
import org.chancery.ledger.Receipt;

/** Keeps the vaults in the main shard. The records of a vault's changes name neither the vault nor its owner. */
final class DefaultVaultService implements VaultService {

    /** An uncompressed point of P-256. */
    private static final String PUBLIC_KEY = "B[\\w-]{86}";

    private static final String ITEM_ID = "[\\w-]{22}";
    private static final String SEALED_KEY = "[\\w-]{151}";
    private static final String SUMMARY = "[\\w-]{38,4200}";

    /** A change costs one permit, and a file one more for each 256 KiB. */
    private static final int PERMITS_PER_HOUR = 100;

    private static final int BYTES_PER_PERMIT = 256 << 10;

    private final AccessContext context;
    private final DefaultConsentService consents;
    private final SubjectErasureWorkflow erasures;
    private final VaultKeys keys;
    private final WriteRateLimiter limiter;

    /** An item with its key for a department. */
    private record Share(SharedItem shared, VaultCipher cipher, List<UUID> parts) {}

    DefaultVaultService(AccessContext context, DefaultConsentService consents) {
        this.context = context;
        this.consents = consents;
        erasures = context.module().newErasureWorkflow("vault", (event, target) -> {});
        keys = new VaultKeys(context.module().keys(), erasures);
        limiter = new WriteRateLimiter(context.module().clock(), PERMITS_PER_HOUR, "access.rate-limited");
    }

    @Override
    public List<Section> listSections(Actor owner) {
        return read(DefaultVaultService::findSections);
    }

    private static List<Section> findSections(Connection connection) {
        RegisterReader registers = new RegisterReader(connection);
        List<Section> sections = new ArrayList<>();
        for (AccessPolicy policy : new PolicyRepository(connection).findAll()) {
            if (policy.vault()) {
                var register = registers.findDeclaration(policy.register()).orElseThrow();
                String definitionId = registers.findDefinitionId(policy.register());
                register.fields().stream()
                        .filter(field -> !field.key().equals(register.key()))
                        .forEach(field -> sections.add(new Section(policy.register(), field.key(), definitionId)));
            }
        }
        return sections;
    }

    static boolean hasSection(Connection connection, String register, String name) {
        return findSections(connection).stream()
                .anyMatch(section ->
                        section.register().equals(register) && section.name().equals(name));
    }

    @Override
    public List<Delivery> listDeliveries(Actor owner) {
        String identifier = context.findIdentifier(owner.personId()).orElse("");
        return read(connection -> findDeliveries(connection, owner).stream()
                .flatMap(deliveries -> deliveries.findDeliveries().stream())
                .filter(delivery -> delivery.identifier().equalsIgnoreCase(identifier))
                .toList());
    }

    private Optional<VaultRepository> findDeliveries(Connection connection, Actor owner) {
        return keys.keys()
                .findCached(owner.personId())
                .map(key -> new VaultRepository(connection, VaultCipher.forDeliveries(key)));
    }

    /** Returns whether there was such a delivery. */
    private boolean deleteDelivery(Connection connection, Actor owner, String id) {
        Optional<VaultRepository> found = findDeliveries(connection, owner)
                .filter(deliveries -> deliveries.findDeliveries().stream()
                        .anyMatch(delivery -> delivery.id().equals(id)));
        found.ifPresent(deliveries -> deliveries.deleteItem(id));
        return found.isPresent();
    }

    @Override
    public List<Issuer> listIssuers(Actor actor) {
        List<Issuer> issuers = new ArrayList<>();
        for (AccessPolicy policy : read(connection -> new PolicyRepository(connection).findAll())) {
            for (SealExtension seals : EngineModules.enabled(SealExtension.class)) {
                policy.issuers()
                        .forEach(department -> issuers.add(new Issuer(
                                policy.register(),
                                department,
                                seals.listPublicKeys(context.module().shard(), department))));
            }
        }
        return issuers;
    }

    @Override
    public Optional<Vault> find(Actor owner) {
        return read(connection -> findVault(connection, owner.personId())
                .flatMap(vault -> vault.findPublicKey()
                        .map(key -> new Vault(
                                key,
                                vault.findItems().stream().map(StoredItem::item).toList()))));
    }

    @Override
    public synchronized void create(Actor owner, String publicKey) {
        requireFormat(publicKey, PUBLIC_KEY);
        context.requireVerified(owner);
        limiter.acquire(owner.personId(), 1);
        change(connection -> {
            VaultRepository vault = new VaultRepository(connection, keys.getOrCreate(connection, owner.personId()));
            if (vault.findPublicKey().isPresent()) {
                throw new AlreadyDone("vault.exists", Map.of());
            }
            vault.insertVault(publicKey);
        });
    }

    @Override
    public void store(Actor owner, String publicKey, Envelope envelope, byte[] file) {
        requireFormat(envelope.id(), ITEM_ID);
        requireFormat(envelope.summary(), SUMMARY);
        requireFormat(envelope.sealedKey(), SEALED_KEY);
        if (file.length > MAX_FILE_BYTES) {
            throw new InvalidInput("file", "vault.too-large", Map.of());
        }
        VaultCipher cipher = read(connection -> lockForNewItem(connection, owner, publicKey, envelope))
                .cipher();
        limiter.acquire(owner.personId(), 1 + file.length / BYTES_PER_PERMIT);
        List<UUID> parts = new VaultFileStore(context, cipher).write(file);
        change(connection -> {
            VaultRepository vault = lockForNewItem(connection, owner, publicKey, envelope);
            if (!vault.cipher().name().equals(cipher.name())) {
                throw changedMeanwhile();
            }
            vault.insertItem(new StoredItem(new Item(envelope, file.length, context.now()), parts));
            deleteDelivery(connection, owner, envelope.id());
        });
    }

    private VaultRepository lockForNewItem(Connection connection, Actor owner, String publicKey, Envelope envelope) {
        VaultRepository vault = lock(connection, owner);
        if (!vault.findPublicKey().orElseThrow().equals(publicKey)) {
            throw changedMeanwhile();
        }
        if (!hasSection(connection, envelope.register(), envelope.section())) {
            throw new InvalidInput("section", "vault.choose-section", Map.of());
        }
        List<StoredItem> items = vault.findItems();
        if (items.stream().anyMatch(stored -> stored.id().equals(envelope.id()))) {
            throw new AlreadyDone("vault.changed", Map.of());
        }
        if (items.size() >= MAX_ITEMS) {
            throw new NotPermitted("vault.full", Map.of("max", MAX_ITEMS));
        }
        return vault;
    }

    @Override
    public byte[] readFile(Actor owner, String itemId) {
        return read(connection -> findVault(connection, owner.personId())
                        .flatMap(vault -> vault.findItem(itemId)
                                .map(stored -> new VaultFileStore(context, vault.cipher()).read(stored.parts()))))
                .orElseThrow(() -> new NotFound("document", itemId));
    }

    @Override
    public void remove(Actor owner, String itemId) {
        context.requireVerified(owner);
        change(connection -> {
            VaultRepository vault = lock(connection, owner);
            if (vault.findItem(itemId).isPresent()) {
                vault.deleteItem(itemId);
            } else if (!deleteDelivery(connection, owner, itemId)) {
                throw new AlreadyDone("vault.changed", Map.of());
            }
        });
    }

    @Override
    public String grant(Actor owner, Grant grant) {
        grant.sealedKeys().values().forEach(key -> requireFormat(key, SEALED_KEY));
        return consents.give(owner, grant, true, connection -> {
            Set<String> ids = lock(connection, owner).findItems().stream()
                    .map(stored -> stored.item().envelope())
                    .filter(item -> item.register().equals(grant.register())
                            && grant.sections().contains(item.section()))
                    .map(Envelope::id)
                    .collect(Collectors.toSet());
            if (ids.isEmpty()) {
                throw new InvalidInput("fields", "vault.nothing-to-share", Map.of());
            }
            Optional<String> current = new DepartmentKeyRepository(connection).find(grant.department());
            if (!ids.equals(grant.sealedKeys().keySet()) || !current.equals(Optional.of(grant.departmentKey()))) {
                throw changedMeanwhile();
            }
        });
    }

    /** Not rate-limited, because each erasure needs a vault, whose creation is. */
    @Override
    public void erase(Actor owner) {
        context.requireVerified(owner);
        erasures.eraseForOwner(connection -> {
            lock(connection, owner).deleteVault();
            consents.withdrawGrants(connection, owner);
            return new SubjectErasure.Target(
                    keys.findKeyId(connection, owner.personId()).orElseThrow(), "", "");
        });
    }

    @Override
    public List<SubjectErasure> listErasures(Actor owner) {
        return read(connection -> keys.listErasures(connection, owner.personId()));
    }

    @Override
    public Receipt certificate(Actor owner, String erasureId) {
        if (listErasures(owner).stream().noneMatch(erasure -> erasure.id().equals(erasureId))) {
            throw new NotFound("certificate", erasureId);
        }
        return erasures.certificate(erasureId);
    }

    @Override
    public Optional<String> findDepartmentKey(Actor actor, String department) {
        return read(connection -> new DepartmentKeyRepository(connection).find(department));
    }

    @Override
    public synchronized void registerDepartmentKey(Actor staff, String publicKey) {
        requireFormat(publicKey, PUBLIC_KEY);
        String department = staff.organisation();
        if (consents.listPurposes(staff).stream()
                .noneMatch(purpose -> purpose.vault() && purpose.department().equals(department))) {
            throw new NotPermitted("vault.no-purpose", Map.of());
        }
        limiter.acquire(staff.personId(), 1);
        context.module().transactions().execute(staff, connection -> {
            DepartmentKeyRepository departments = new DepartmentKeyRepository(connection);
            if (departments.find(department).isPresent() && !staff.hasRole(Role.SUPERVISOR)) {
                throw new NotPermitted("vault.key-exists", Map.of());
            }
            departments.save(department, publicKey);
            CaseEventRecorder.annotate(
                    connection,
                    new BusinessTransition("vault-key-registered", context.now())
                            .publish()
                            .with("department", department)
                            .with("publicKey", publicKey));
        });
    }

    @Override
    public Answer request(Actor staff, Request request) {
        return context.module()
                .shard()
                .disclosures()
                .disclose(session -> read(connection -> {
                    Map<String, Share> shares = new LinkedHashMap<>();
                    Map<String, String> refused = collectShares(session, connection, staff, request, shares);
                    return new Answer(
                            shares.values().stream().map(Share::shared).toList(), refused);
                }));
    }

    @Override
    public byte[] requestFile(Actor staff, Request request, String itemId) {
        Map<String, Share> shares = new LinkedHashMap<>();
        context.module()
                .shard()
                .disclosures()
                .disclose(session -> read(connection -> collectShares(session, connection, staff, request, shares)));
        Share share = Optional.ofNullable(shares.get(itemId))
                .orElseThrow(() -> new NotPermitted("access.consent-ended", Map.of()));
        return new VaultFileStore(context, share.cipher()).read(share.parts());
    }

    /**
     * Asks the gate, and puts the items of the permitted sections into {@code shares}, by id.
     *
     * @return the refused sections
     */
    private Map<String, String> collectShares(
            DisclosureGate.Session session,
            Connection connection,
            Actor staff,
            Request request,
            Map<String, Share> shares) {
        DefaultTrackerService.requireValid(request.identifier());
        Set<String> sections = findSections(connection).stream()
                .filter(section -> section.register().equals(request.register()))
                .map(Section::name)
                .collect(Collectors.toSet());
        if (request.sections().isEmpty() || !sections.containsAll(request.sections())) {
            throw new InvalidInput("fields", "access.consent-fields", Map.of());
        }
        List<ConsentRepository.Stored> grants = new ArrayList<>(context.findConsents(connection, request.identifier()));
        Map<String, String> refused = session.request(DataRequest.ofRegister(
                        DataRequest.Reader.ofRequester(staff),
                        DataRequest.Channel.REQUEST,
                        request.register(),
                        request.sections().stream()
                                .collect(Collectors.toMap(Function.identity(), _ -> Set.of(DataRequest.NO_SUBJECT))),
                        Map.of(DataRequest.NO_SUBJECT, request.identifier()))
                .withPurpose(request.purpose(), ""));
        // The gate has seen a grant that was there before and after, and fails the read if it is withdrawn.
        grants.retainAll(context.findConsents(connection, request.identifier()));
        Optional<String> departmentKey = new DepartmentKeyRepository(connection).find(staff.organisation());
        grants.removeIf(grant -> !grant.isFor(request.register(), request.purpose(), staff.organisation())
                || !departmentKey.equals(Optional.of(grant.departmentKey())));
        for (ConsentRepository.Stored grant : grants) {
            findVault(connection, grant.giver())
                    .ifPresent(vault -> vault.findPublicKey()
                            .ifPresent(ownerKey -> vault.findItems().stream()
                                    .filter(stored -> grant.sealedKeys().containsKey(stored.id()))
                                    .filter(stored -> {
                                        String section =
                                                stored.item().envelope().section();
                                        return grant.consent().fields().contains(section)
                                                && request.sections().contains(section)
                                                && !refused.containsKey(section);
                                    })
                                    .forEach(stored -> shares.put(
                                            stored.id(),
                                            new Share(
                                                    new SharedItem(ownerKey, withKeyOf(grant, stored.item())),
                                                    vault.cipher(),
                                                    stored.parts())))));
        }
        return refused;
    }

    private static Item withKeyOf(ConsentRepository.Stored grant, Item item) {
        Envelope own = item.envelope();
        String sealedKey = grant.sealedKeys().get(own.id());
        return new Item(
                new Envelope(own.id(), own.register(), own.section(), own.summary(), sealedKey),
                item.fileBytes(),
                item.added());
    }

    private Optional<VaultRepository> findVault(Connection connection, String personId) {
        return keys.find(connection, personId).map(cipher -> new VaultRepository(connection, cipher));
    }

    private VaultRepository lock(Connection connection, Actor owner) {
        return findVault(connection, owner.personId())
                .filter(vault -> vault.lock().isPresent())
                .orElseThrow(() -> new NotPermitted("vault.absent", Map.of()));
    }

    private <T> T read(Function<Connection, T> query) {
        return context.module().transactions().run(query);
    }

    private void change(Consumer<Connection> change) {
        context.writeAnonymously(change.andThen(connection ->
                CaseEventRecorder.annotate(connection, new BusinessTransition("vault-changed", context.now()))));
    }

    private static NotPermitted changedMeanwhile() {
        return new NotPermitted("vault.changed", Map.of());
    }

    private static void requireFormat(String value, String format) {
        if (value == null || !value.matches(format)) {
            throw new InvalidInput("item", "vault.malformed", Map.of());
        }
    }
}
