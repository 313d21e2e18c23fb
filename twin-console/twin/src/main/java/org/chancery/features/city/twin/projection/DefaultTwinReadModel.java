package org.chancery.features.city.twin.projection;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.history.TwinHistoryStore.IndexedReading;
import org.chancery.features.city.twin.journal.EncryptedReadingValue;
import org.chancery.features.city.twin.journal.EventBatch;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.proof.ReceiptContents;

/**
 * @param includePersonal true for the twin's own components; otherwise all data from and commands to personal devices
 *     are withheld
 */
record DefaultTwinReadModel(
        JournalApplier applier,
        SideLedgerService sideLedgers,
        HouseholdReadingCipher cipher,
        boolean includePersonal,
        Predicate<String> readableCollections,
        Supplier<CityDomains> domains)
        implements TwinReadModel {

    /** Withholds every device while the node is behind, since an unread entry may mark any of them personal. */
    private boolean isWithheld(String id) {
        return !includePersonal && (applier.isBehind() || isPersonal(id));
    }

    @Override
    public boolean isPersonal(String id) {
        return applier.visible().isPersonal(id);
    }

    @Override
    public CityState now() {
        return new FilteredCityState(() -> applier.visible().city, this::isWithheld, cipher, domains);
    }

    @Override
    public CityState at(Instant moment) {
        CityState pastState = applier.query(projection -> projection.pastStates.at(moment, this::readBatch));
        return new FilteredCityState(() -> pastState, this::isWithheld, cipher, domains);
    }

    private EventBatch readBatch(long entry) {
        return EventBatch.decrypt(applier.ledger().leaf(entry), applier.ledger().cipher())
                .orElseThrow();
    }

    @Override
    public Optional<Instant> startTime() {
        return applier.query(projection -> projection.history.startTime());
    }

    @Override
    public List<SensorReading> readings(String device, String attribute, Instant from, Instant until, int limit) {
        return findReadings(device, attribute, from, until, limit).stream()
                .map(IndexedReading::reading)
                .map(cipher::decrypt)
                .distinct() // a reading may have arrived both before and after its device was marked personal
                .toList();
    }

    private List<IndexedReading> findReadings(String device, String attribute, Instant from, Instant until, int limit) {
        List<IndexedReading> all =
                applier.query(projection -> projection.history.readings(device, attribute, from, until, limit));
        return isWithheld(device) ? List.of() : all;
    }

    @Override
    public List<IngestFault> faults(String device, Instant from, Instant until, int limit) {
        return applier
                .query(projection -> projection.history.faults(device, from, until, limit, includePersonal))
                .stream()
                .filter(fault -> !isWithheld(fault.device()))
                .filter(fault -> fault.details().values().stream().noneMatch(this::isWithheld))
                .toList();
    }

    @Override
    public List<DeviceCommand> commands(String caseNumber) {
        return applier.query(projection -> projection.history.commands(caseNumber)).stream()
                .filter(command -> !isWithheld(command.device()))
                .toList();
    }

    @Override
    public SortedMap<String, String> documents(String collection) {
        return applier.query(projection -> projection.history.documents(requireReadable(collection)));
    }

    @Override
    public Optional<String> document(String collection, String key) {
        return applier.query(projection -> projection.history.document(requireReadable(collection), key));
    }

    private String requireReadable(String collection) {
        if (!readableCollections.test(collection)) {
            throw new IllegalArgumentException("the collection " + collection + " is internal");
        }
        return collection;
    }

    @Override
    public Optional<Proof> proof(String device, String attribute, Instant at) {
        IndexedReading indexed = findReadings(device, attribute, at, at.plusNanos(1), 1).stream()
                .findFirst()
                .orElseThrow(() -> new EngineException.NotFound("reading", device));
        Optional<EncryptedReadingValue.Decrypted> decrypted = cipher.tryDecrypt(indexed.reading());
        if (indexed.reading().value() instanceof EncryptedReadingValue && decrypted.isEmpty()) {
            throw new EngineException.NotFound("reading", device);
        }
        return applier.query(projection -> sideLedgers
                .receipt(TwinJournal.LEDGER, indexed.entry())
                .map(receipt -> proof(indexed, decrypted, receipt)));
    }

    private Proof proof(
            IndexedReading indexed, Optional<EncryptedReadingValue.Decrypted> decrypted, Receipt entryReceipt) {
        EventBatch batch = readBatch(indexed.entry());
        SensorReading reading = indexed.reading();
        String device = reading.device().substring(reading.device().lastIndexOf(':') + 1);
        String name = (device + "-" + reading.attribute()).replaceAll("[^A-Za-z0-9_-]", "_");
        return new Proof(
                indexed.entry(),
                ReceiptContents.anchorIndex(entryReceipt),
                "reading-" + name.substring(0, Math.min(name.length(), 80)) + "-"
                        + reading.at().toEpochMilli() + ".receipt",
                decrypted
                        .map(it -> batch.receipt(reading, it, entryReceipt))
                        .orElseGet(() -> batch.receipt(reading, entryReceipt)));
    }
}
