import os, sys
import gd2

settings = gd2.Configuration(host=sys.argv[1], access_token=os.environ["GD2_TOKEN"])
for volume in gd2.VolumesApi(gd2.ApiClient(settings)).volume_list():
    print(volume.name, volume.state.value)
