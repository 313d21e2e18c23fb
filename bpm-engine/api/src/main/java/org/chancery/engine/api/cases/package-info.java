/** Cases as their applicants, parties and auditors see them. */
@NullMarked
package org.chancery.engine.api.cases;

import org.jspecify.annotations.NullMarked;
