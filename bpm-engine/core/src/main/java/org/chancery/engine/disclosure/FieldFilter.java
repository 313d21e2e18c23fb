package org.chancery.engine.disclosure;

import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DisclosureGate;

/** Asks the {@link DisclosureGate} about the personal fields of one case, for one reader. */
@FunctionalInterface
public interface FieldFilter {

    /**
     * Returns the fields that must be left out.
     *
     * @param fields as in {@link DataRequest#fields}
     */
    Set<String> findRefused(Map<String, Set<String>> fields);

    static FieldFilter of(
            DisclosureGate.Session session, Actor reader, DataRequest.Channel channel, CaseEntity caseEntity) {
        return fields -> session.request(DataRequest.ofCase(DataRequest.Reader.of(reader), channel, caseEntity, fields))
                .keySet();
    }
}
