package org.chancery.features.registers.engine;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.features.registers.RegisterDeclaration;

/** Describes a register's fields to the {@link DisclosureGate}. Used within one engine command. */
record EntryRequests(RegisterDeclaration register, DataRequest.Reader reader, Channel channel) {

    /** Lists those of the fields that the entry has, and that are personal or closed. */
    DataRequest of(EntryVersion entry, Collection<String> names) {
        Map<String, Set<String>> fields = new TreeMap<>();
        for (String name : names) {
            if (entry.personal().containsKey(name)) {
                fields.put(name, subjectsOf(entry, name));
            } else if (!register.open() && entry.values().containsKey(name) && !name.equals(register.key())) {
                fields.put(name, Set.of());
            }
        }
        return of(fields, findIdentifiers(entry));
    }

    DataRequest of(Map<String, Set<String>> fields, Map<String, String> identifiers) {
        return DataRequest.ofRegister(reader, channel, register.name(), fields, identifiers);
    }

    /** Lists fields as being about the person with this key, whether or not the personal register has an entry. */
    DataRequest ofPerson(
            String key, Collection<String> names, Set<String> subjects, Map<String, FieldValidator> checks) {
        Map<String, String> identifiers = new HashMap<>();
        if (register.listsPeople()) {
            subjects.forEach(subject -> identifiers.put(
                    subject, checks.get(FormField.CITIZEN_ID).normalize(key).strip()));
        }
        return of(names.stream().distinct().collect(Collectors.toMap(name -> name, name -> subjects)), identifiers);
    }

    /** Returns each subject's identity number: the key, or else the first such field. */
    Map<String, String> findIdentifiers(EntryVersion entry) {
        Map<String, String> identifiers = new HashMap<>();
        identifierFields()
                .forEach(field -> entry.read(field)
                        .ifPresent(number -> subjectsOf(entry, field)
                                .forEach(subject -> identifiers.putIfAbsent(subject, number.toString()))));
        return identifiers;
    }

    Stream<String> identifierFields() {
        return register.fields().stream()
                .filter(field -> field.personal() && field.identifiesPerson())
                .map(FormField::key)
                .sorted(Comparator.comparing(key -> !key.equals(register.key())));
    }

    static Set<String> subjectsOf(EntryVersion entry, String field) {
        return Optional.ofNullable(entry.personal().get(field))
                .map(value -> JointSubjectKey.readSubjects(value.ciphertext()))
                .orElse(Set.of());
    }
}
