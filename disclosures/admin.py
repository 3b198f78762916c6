"""The warning in the list of 期限の方針. The requests themselves are not in the admin."""

from disclosures.models import TermPolicy


def excess_warning(policy: TermPolicy) -> str:
    """Empty for a policy within the Act's limits."""
    beyond = policy.beyond_the_act()
    return f"法の範囲を超えています。{''.join(beyond.values())}" if beyond else ""
