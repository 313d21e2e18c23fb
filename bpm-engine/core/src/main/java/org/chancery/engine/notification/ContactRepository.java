package org.chancery.engine.notification;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.Contact;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Stores the notification channels of applicants in {@code CH_CONTACT}. The address is a hidden personal field of one
 * of the applicant's cases, so it is encrypted with their subject key and covered by erasure. The latest
 * {@link ContactVerification} is stored the same way, without a row in this table.
 *
 * <p>A person without a row for a channel gets the {@linkplain AccountContactSession account's address}. A row without
 * a case turns that default off.
 */
record ContactRepository(Connection connection) {

    /** A case that stores the addresses of a person, who is its applicant or a party. */
    record AddressCase(CaseEntity file, String person) {}

    private static final String VERIFICATION_SUFFIX = "-offered";

    private record ContactRow(String channel, String language, String caseNumber) {}

    /** See {@link MandatePolicy#findAddressee}. */
    String findAddressee(CaseEntity file, String recipient) {
        return new MandatePolicy(AccountContactSession.current().shard()).findAddressee(connection, file, recipient);
    }

    /** Returns the channels through which the person is notified. */
    List<String> channels(String person) {
        return Stream.concat(
                        findRows(person).stream().map(ContactRow::channel),
                        findDefaults(person).map(Contact::channel))
                .toList();
    }

    /** Returns whether the person has neither unsubscribed, nor chosen an address that this shard lacks. */
    boolean isWanted(String person, String channel) {
        return findRows(person).stream().anyMatch(row -> row.channel().equals(channel))
                || !AccountContactSession.current().hasChosen(connection, person, channel);
    }

    boolean hasRow(String person, String channel) {
        return Jdbc.exists(
                connection, "select 1 from CH_CONTACT where APPLICANT_ = ? and CHANNEL_ = ?", person, channel);
    }

    /** Returns the contacts that can be decrypted; none after the applicant is erased. */
    List<Contact> findByApplicant(String applicant, SubjectKeyStore keys) {
        Stream<Contact> chosen = findRows(applicant).stream()
                .flatMap(contactRow -> decrypt(
                        contactRow.caseNumber(),
                        fieldName(contactRow.caseNumber(), applicant, contactRow.channel()),
                        keys)
                        .map(address -> new Contact(contactRow.channel(), address, contactRow.language()))
                        .stream());
        return Stream.concat(chosen, findDefaults(applicant)).toList();
    }

    private Stream<Contact> findDefaults(String person) {
        return AccountContactSession.current().findDefaults(connection, person).stream();
    }

    Optional<ContactVerification> findVerification(AddressCase in, String channel, SubjectKeyStore keys) {
        return decrypt(
                        in.file().number(),
                        fieldName(in.file().number(), in.person(), channel + VERIFICATION_SUFFIX),
                        keys)
                .map(serialized -> ContactVerification.parse(channel, serialized));
    }

    void put(AddressCase in, ContactVerification verification, SubjectKeyStore keys) {
        encrypt(in, verification.contact().channel() + VERIFICATION_SUFFIX, verification.serialize(), keys);
    }

    /** The person's subject key must exist. */
    void put(AddressCase in, Contact contact, SubjectKeyStore keys) {
        encrypt(in, contact.channel(), contact.address(), keys);
        putRow(
                in.person(),
                new ContactRow(contact.channel(), contact.language(), in.file().number()));
    }

    private void putRow(String person, ContactRow row) {
        Object[] values = {row.language(), row.caseNumber(), person, row.channel()};
        String update = "update CH_CONTACT set LANGUAGE_ = ?, CASE_NUMBER_ = ? where APPLICANT_ = ? and CHANNEL_ = ?";
        if (Jdbc.update(connection, update, values) == 0) {
            Jdbc.update(
                    connection,
                    "insert into CH_CONTACT (LANGUAGE_, CASE_NUMBER_, APPLICANT_, CHANNEL_) values (?, ?, ?, ?)",
                    values);
        }
    }

    /**
     * Turns a channel off. An encrypted address stays readable, as in the ledger, until its key is erased.
     *
     * @return {@code false} if it was off already
     */
    boolean turnOff(String person, String channel) {
        String off = "select 1 from CH_CONTACT where APPLICANT_ = ? and CHANNEL_ = ? and CASE_NUMBER_ = ''";
        if (Jdbc.exists(connection, off, person, channel)) {
            return false;
        }
        putRow(person, new ContactRow(channel, "", ""));
        return true;
    }

    private Optional<String> decrypt(String caseNumber, String field, SubjectKeyStore keys) {
        return Optional.ofNullable(new PersonalFieldRepository(connection, keys)
                        .findByCase(caseNumber)
                        .get(field))
                .flatMap(PersonalFieldRepository.Decrypted::value);
    }

    private void encrypt(AddressCase in, String channel, String value, SubjectKeyStore keys) {
        String number = in.file().number();
        String subject = new PartyRepository(connection)
                .findSubjectId(in.file(), in.person())
                .orElseThrow();
        byte[] key = new CaseKeyProvider(keys).requireExisting(List.of(subject)).get(subject);
        new PersonalFieldRepository(connection, keys)
                .put(number, fieldName(number, in.person(), channel), subject, key, value);
    }

    private List<ContactRow> findRows(String applicant) {
        return Jdbc.query(
                connection,
                "select CHANNEL_, LANGUAGE_, CASE_NUMBER_ from CH_CONTACT where APPLICANT_ = ? and CASE_NUMBER_ <> ''"
                        + " order by CHANNEL_",
                row -> new ContactRow(row.getString(1), row.getString(2), row.getString(3)),
                applicant);
    }

    private String fieldName(String caseNumber, String person, String channel) {
        new CaseRepository(connection).findByNumber(caseNumber); // it may be archived
        Optional<String> party = new PartyRepository(connection).findName(caseNumber, person);
        return party.map(name -> name + ".").orElse("") + channel + NotificationService.ADDRESS_FIELD;
    }
}
