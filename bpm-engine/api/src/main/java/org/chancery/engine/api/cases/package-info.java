/** Cases as their applicants, parties and auditors see them. */
package org.chancery.engine.api.cases;
