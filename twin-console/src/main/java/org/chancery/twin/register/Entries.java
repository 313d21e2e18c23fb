package org.chancery.twin.register;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Dispatch.Grant;
import org.chancery.twin.Entity;
import org.chancery.twin.State;
import org.chancery.twin.Terms;

/**
 * Maps a granted case to entities. A company registration ({@code companyName}, {@code creditCode}) yields the company
 * and its business licence, and each register number issued by a case yields a licence. All carry the case's
 * {@code address}, which {@link Sites} resolves to a location.
 */
record Entries(Grant grant) {

    private static final String NAME = "companyName";
    private static final String CODE = "creditCode";
    private static final String SCOPE = "scope";
    private static final String ADDRESS = "address";

    static final Set<String> FACTS = Set.of(NAME, CODE, SCOPE, ADDRESS);

    List<Entity> all() {
        List<Entity> all = new ArrayList<>();
        Optional<String> code = fact(CODE);
        if (code.isPresent() && fact(NAME).isPresent()) {
            all.add(company(code.get()));
            all.add(licence("business", code.get()));
        }
        grant.issued().forEach((register, number) -> all.add(licence(register, number)));
        return all;
    }

    /** Finds the entities created from grants that have no location yet. */
    static Stream<Entity> unplaced(State city) {
        return Stream.of(Terms.COMPANY, Terms.LICENCE)
                .flatMap(type -> city.ofType(type).stream())
                .filter(it -> it.value(Terms.CREDIT_CODE)
                        .or(() -> it.value(Terms.REGISTER))
                        .isPresent())
                .filter(it -> Stream.of(Terms.LOCATION, Terms.IN_BUILDING, Terms.ON_PARCEL)
                        .noneMatch(it.attributes()::containsKey));
    }

    private Entity company(String code) {
        String name = fact(NAME).orElseThrow();
        Entity company = addressed(Entity.of(Terms.COMPANY, encoded(code)))
                .called(name, name)
                .having(Terms.CREDIT_CODE, code);
        return fact(SCOPE)
                .map(scope -> company.having(Terms.BUSINESS_SCOPE, scope))
                .orElse(company);
    }

    /** Creates a licence without the case number, since access to the city does not imply access to every case. */
    private Entity licence(String register, String number) {
        Entity licence = addressed(Entity.of(Terms.LICENCE, encoded(register) + ":" + encoded(number)))
                .called(number, number)
                .having(Terms.REGISTER, register)
                .having(Terms.GRANTED_UNDER, grant.service())
                .having(Terms.ISSUED_AT, grant.at().toString());
        return fact(CODE)
                .map(code -> licence.linking(Terms.HOLDER, List.of(Terms.id(Terms.COMPANY, encoded(code)))))
                .orElse(licence);
    }

    private Entity addressed(Entity entity) {
        return fact(ADDRESS)
                .map(address -> entity.having(Terms.STREET_ADDRESS, address))
                .orElse(entity);
    }

    private Optional<String> fact(String name) {
        return Optional.ofNullable(grant.facts().get(name));
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
