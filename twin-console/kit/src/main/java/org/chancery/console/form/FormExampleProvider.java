package org.chancery.console.form;

import java.util.Map;

/** Supplies example data for forms. Only a demo has this Spring bean. */
public interface FormExampleProvider {

    /**
     * Returns values by field key, as JSON types; empty if none are known.
     *
     * @param element the task's id; empty for the application form
     * @param schema the form-js schema
     */
    Map<String, Object> example(String service, String element, String schema);
}
