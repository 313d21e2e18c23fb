package org.chancery.features.city.twin.register;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.features.city.api.CityCaseService.Grant;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;

/**
 * Maps a granted case to entities. A company registration ({@code companyName}, {@code creditCode}) yields the company
 * and its business licence, and each register number issued by a case yields a licence. All carry the case's
 * {@code address}, which {@link AddressResolver} resolves to a location.
 */
record GrantEntityMapper(Grant grant) {

    private static final String NAME = "companyName";
    private static final String CODE = "creditCode";
    private static final String SCOPE = "scope";
    private static final String ADDRESS = "address";

    static final Set<String> FACTS = Set.of(NAME, CODE, SCOPE, ADDRESS);

    List<CityEntity> toEntities() {
        List<CityEntity> entities = new ArrayList<>();
        Optional<String> code = fact(CODE);
        if (code.isPresent() && fact(NAME).isPresent()) {
            entities.add(company(code.get()));
            entities.add(licence("business", code.get()));
        }
        grant.issued().forEach((register, number) -> entities.add(licence(register, number)));
        return entities;
    }

    /** Finds the entities created from grants that have no location yet. */
    static Stream<CityEntity> findUnlocated(CityState city) {
        return Stream.of(CityVocabulary.COMPANY, CityVocabulary.LICENCE)
                .flatMap(type -> city.ofType(type).stream())
                .filter(it -> it.value(CityVocabulary.CREDIT_CODE)
                        .or(() -> it.value(CityVocabulary.REGISTER))
                        .isPresent())
                .filter(it -> Stream.of(CityVocabulary.LOCATION, CityVocabulary.IN_BUILDING, CityVocabulary.ON_PARCEL)
                        .noneMatch(it.attributes()::containsKey));
    }

    private CityEntity company(String code) {
        String name = fact(NAME).orElseThrow();
        CityEntity company = withAddress(CityEntity.of(CityVocabulary.COMPANY, urlEncode(code)))
                .withName(name, name)
                .withProperty(CityVocabulary.CREDIT_CODE, code);
        return fact(SCOPE)
                .map(scope -> company.withProperty(CityVocabulary.BUSINESS_SCOPE, scope))
                .orElse(company);
    }

    /** Creates a licence without the case number, since access to the city does not imply access to every case. */
    private CityEntity licence(String register, String number) {
        CityEntity licence = withAddress(
                        CityEntity.of(CityVocabulary.LICENCE, urlEncode(register) + ":" + urlEncode(number)))
                .withName(number, number)
                .withProperty(CityVocabulary.REGISTER, register)
                .withProperty(CityVocabulary.GRANTED_UNDER, grant.service())
                .withProperty(CityVocabulary.ISSUED_AT, grant.at().toString());
        return fact(CODE)
                .map(code -> licence.withRelationship(
                        CityVocabulary.HOLDER, List.of(CityVocabulary.id(CityVocabulary.COMPANY, urlEncode(code)))))
                .orElse(licence);
    }

    private CityEntity withAddress(CityEntity entity) {
        return fact(ADDRESS)
                .map(address -> entity.withProperty(CityVocabulary.STREET_ADDRESS, address))
                .orElse(entity);
    }

    private Optional<String> fact(String name) {
        return Optional.ofNullable(grant.facts().get(name));
    }

    private static String urlEncode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
