package org.chancery.console.shell;

import java.util.Set;
import org.chancery.engine.api.Actor;

/**
 * An entry of the console's menu.
 *
 * @param key the message key of its text
 * @param icon an icon name from icons.css
 * @param roles who sees the entry; the view checks its own roles
 * @param order the position in its group, lowest first. The console's own entries have 0 and win ties.
 */
public record NavigationItem(String key, String path, Group group, String icon, Set<Actor.Role> roles, int order) {

    /** Creates an entry that follows the console's own. */
    public NavigationItem(String key, String path, Group group, String icon, Set<Actor.Role> roles) {
        this(key, path, group, icon, roles, 0);
    }

    /** The menu groups, in display order. */
    public enum Group {
        WORK,
        SUPERVISION,
        PROCESSES,
        TRUST,
        PERSONAL
    }
}
