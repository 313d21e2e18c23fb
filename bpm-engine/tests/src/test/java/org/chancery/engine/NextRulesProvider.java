package org.chancery.engine;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import org.chancery.engine.validation.RecordValidator;
import org.chancery.ledger.EntryValidator;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.Violation;

/** Version 2 of the validation rules, as a later release might have it: it also rejects a record of more than 64 KB. */
public final class NextRulesProvider implements EntryValidator.Factory {

    static final int MAX_BYTES = 64 << 10;

    /** The state directories of the validators that have checked a record under these rules. */
    static final Set<Path> IN_USE = ConcurrentHashMap.newKeySet();

    @Override
    public boolean supports(int rules) {
        return rules == 2;
    }

    @Override
    public EntryValidator open(
            Path directory, MemberRoster roster, GroupCipher cipher, LongFunction<Optional<Leaf>> leaves) {
        EntryValidator first = new RecordValidator.Provider().open(directory, roster, cipher, leaves);
        return ConsortiumIT.proxy(EntryValidator.class, call -> {
            if (call.method().getName().matches("validate|precheck")) {
                if (((Leaf) call.arguments().getFirst()).privatePart().length > MAX_BYTES) {
                    return Optional.of(new Violation(Violation.Rule.FORMAT, "it is too large for version 2"));
                }
                IN_USE.add(directory);
            }
            return call.invokeOn(first);
        });
    }
}
