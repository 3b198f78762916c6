"""保管場所（S3）: through the store's own protocol a file is kept, read, discarded and missed as in a folder."""

from datetime import timedelta

import boto3
import pytest
from django.utils import timezone

from nerima_core.files import services
from nerima_core.files.bucket import BucketStorage
from nerima_core.files.errors import ContentChanged, StoreAway
from nerima_core.files.kinds import FileType
from nerima_core.files.storage import place_of
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.operations.health.parts import parts
from tests import buckets
from tests.files.conftest import SAMPLES, pdf
from tests.organization.factories import person

pytestmark = pytest.mark.django_db(transaction=True)


def test_files_are_kept_in_a_bucket_and_a_store_that_is_away_is_told_in_words(settings, client, purpose):
    in_bucket = {"BACKEND": "nerima_core.files.bucket.BucketStorage", "OPTIONS": {"bucket_name": "ward"}}
    settings.STORAGES = {**settings.STORAGES, "files": in_bucket}
    clerk = person(Role.CLERK)
    code = purpose(readers=[clerk], keep_days=30).code
    with buckets.served("ward"):
        bucket = boto3.resource("s3").Bucket("ward")
        stored = services.store("票.pdf", SAMPLES[FileType.PDF], actor=clerk, purpose=code)
        assert [item.key for item in bucket.objects.all()] == [place_of(stored.digest)]
        client.force_login(clerk)
        assert client.get(f"/files/{stored.pk}/").getvalue() == SAMPLES[FileType.PDF]
        assert is_writable()

        lost = services.store("写し.pdf", pdf(page_of(99)), actor=clerk, purpose=code)
        bucket.Object(place_of(lost.digest)).delete()
        with pytest.raises(ContentChanged):
            services.content_of(lost)

        services.discard_old_files(actor=SYSTEM, at=timezone.now() + timedelta(days=31))
        assert list(bucket.objects.all()) == []
    assert not is_writable()
    with pytest.raises(StoreAway):
        services.store("票.pdf", SAMPLES[FileType.PDF], actor=clerk, purpose=code)


def page_of(size):
    """A change that makes a PDF another one."""
    return lambda made: made.add_blank_page(page_size=(size, size))


def is_writable():
    """What 稼働状況 says of the store."""
    return next(not part.fault for part in parts() if part.name == "ファイルの保管場所")


def test_checksums_are_sent_only_where_the_protocol_requires_them():
    configuration = BucketStorage(bucket_name="ward").client_config
    assert {configuration.request_checksum_calculation, configuration.response_checksum_validation} == {"when_required"}
