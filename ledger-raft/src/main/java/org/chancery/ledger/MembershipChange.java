package org.chancery.ledger;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
 *   <li>{@code upgrade voting 2}: the same for a module's schema
 *   <li>{@code enable voting}: activates the first version of a module
 * </ul>
 * A change is one line, or an addition and a removal, in which case the old node leaves once the new one votes.
 *
 * @param list version of the node list it applies to; the change is stale once another has been applied
 */
public record MembershipChange(long list, List<String> changes) {

    private static final Pattern UPGRADE = Pattern.compile("upgrade (?:([a-z][a-z0-9-]{0,31}) )?([1-9]\\d{0,3})");

    public MembershipChange {
        changes = List.copyOf(changes);
    }

    /** Returns the lines joined by line feeds. */
    public String text() {
        return String.join("\n", changes);
    }

    /** Returns the target schema version, if this is an upgrade. */
    public Optional<Upgrade> upgrade() {
        Matcher line = UPGRADE.matcher(text().replaceFirst("\\Aenable (\\S+)\\z", "upgrade $1 1"));
        return line.matches()
                ? Optional.of(new Upgrade(Optional.ofNullable(line.group(1)), Integer.parseInt(line.group(2))))
                : Optional.empty();
    }

    /**
     * A schema version to activate.
     *
     * @param module empty for the engine itself
     */
    public record Upgrade(Optional<String> module, int version) {}
}
