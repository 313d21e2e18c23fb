package org.chancery.ledger;

import java.util.List;
import java.util.Optional;

/**
 * A cluster change that two administrators approve. They sign the complete lines, so nothing can be swapped between
 * proposal and confirmation.
 *
 * <ul>
 *   <li>{@code add voter-4 HOST:PORT CERTIFICATE}, as printed by the new machine
 *   <li>{@code renew voter-2 HOST:PORT CERTIFICATE}: the same node with a new key
 *   <li>{@code remove voter-2}
 *   <li>{@code role voter-2 standby}, or another {@link NodeRole}
 *   <li>{@code upgrade 2}: activates this version of the engine schema
 * </ul>
 * A change is one line, or an addition and a removal, in which case the old node leaves once the new one votes.
 *
 * @param list version of the node list it applies to; the change is stale once another has been applied
 */
public record MembershipChange(long list, List<String> changes) {

    public MembershipChange {
        changes = List.copyOf(changes);
    }

    /** Returns the lines joined by line feeds. */
    public String text() {
        return String.join("\n", changes);
    }

    /** Returns the target schema version, if this is an upgrade. */
    public Optional<Integer> upgrade() {
        return Optional.of(text())
                .filter(line -> line.matches("upgrade [1-9]\\d{0,3}"))
                .map(line -> Integer.valueOf(line.split(" ")[1]));
    }
}
