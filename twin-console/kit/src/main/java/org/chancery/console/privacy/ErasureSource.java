package org.chancery.console.privacy;

import com.vaadin.flow.component.Component;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.erasure.ErasureService.Progress;

/**
 * Adds, as a bean, a feature's data subjects to the erasures page. Methods run in the data officer's session.
 *
 * @param <E> the feature's erasure requests
 */
public interface ErasureSource<E extends Progress> {

    /**
     * Describes a search field. All but the URL parameter are message keys.
     *
     * @param column the heading of the list's first column, which also holds case numbers
     */
    record Search(String parameter, String label, String button, String column) {}

    Search search();

    /** Creates the panel that lists the matching subjects and offers to erase them. */
    Component subjectsPanel(String query);

    List<E> list();

    /** Finds a request that may be too old for {@link #list}. */
    default Optional<E> find(String id) {
        return Optional.empty();
    }

    Component subjectLink(E erasure);

    ErasureDecisionPanel decisionPanel(E erasure);
}
